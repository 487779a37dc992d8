package io.github.reactiveraft.benchmarks.probe;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.Completion;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Sends commands to groups in turn, and counts those that each has acknowledged. */
final class SpreadCaller implements Caller {

    private final List<Caller> groups;
    private final AtomicLongArray acknowledged;
    private final AtomicInteger turn = new AtomicInteger();

    SpreadCaller(List<Caller> groups) {
        this.groups = List.copyOf(groups);
        this.acknowledged = new AtomicLongArray(groups.size());
    }

    @Override
    public void write(byte[] command, Completion completion) {
        int group = Math.floorMod(turn.getAndIncrement(), groups.size());
        groups.get(group).write(command, new Completion() {
            @Override
            public void done(long sum) {
                acknowledged.incrementAndGet(group);
                completion.done(sum);
            }

            @Override
            public void failed(Throwable cause) {
                completion.failed(cause);
            }
        });
    }

    /**
     * Adds 0 in one group after the other, so that a client looks for one leader at a time. Repeats a failed command
     * once, as during an election.
     */
    List<Long> sums() {
        return groups.stream()
                .map(group ->
                        sum(group).exceptionallyCompose(failure -> sum(group)).join())
                .toList();
    }

    /**
     * The number of groups whose sum has not grown by one for each acknowledged command.
     *
     * @param before the {@link #sums} before the first command
     */
    long wrongSumCount(List<Long> before) {
        List<Long> after = sums();
        return IntStream.range(0, groups.size())
                .filter(group -> after.get(group) - before.get(group) != acknowledged.get(group))
                .count();
    }

    private static CompletableFuture<Long> sum(Caller group) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        group.write(new byte[Long.BYTES], new Completion() {
            @Override
            public void done(long sum) {
                result.complete(sum);
            }

            @Override
            public void failed(Throwable cause) {
                result.completeExceptionally(cause);
            }
        });
        return result;
    }
}
