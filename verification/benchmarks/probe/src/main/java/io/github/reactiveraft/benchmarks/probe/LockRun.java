package io.github.reactiveraft.benchmarks.probe;

import io.github.reactiveraft.benchmarks.system.LockClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Runs one {@link LockLoad}, and checks that no lock has two holders. A client counts as the holder from the answer to
 * its acquire until it calls release. A hand-over is the time from that call until a client holds that had asked before
 * it.
 */
final class LockRun {

    private final LockLoad load;
    private final LongSupplier nanos;
    private final Executor afterHold;
    private final List<Observed> locks;
    private final AtomicInteger left;
    private final Latencies handOvers = new Latencies();
    private final CompletableFuture<Long> endedAt = new CompletableFuture<>();

    /** @param afterHold runs each task when the load's time to hold has passed */
    LockRun(LockLoad load, LongSupplier nanos, Executor afterHold) {
        this.load = load;
        this.nanos = nanos;
        this.afterHold = afterHold;
        this.locks = IntStream.range(0, load.names())
                .mapToObj(number -> new Observed("lock-" + number))
                .toList();
        this.left = new AtomicInteger(load.locks());
    }

    /** Completes with the time and the hand-overs; fails at the first failed call or second holder. */
    CompletableFuture<Words> start(List<LockClient> clients) {
        long begunAt = nanos.getAsLong();
        for (int i = 0; i < load.clients(); i++) {
            take(clients.get(i), i);
        }
        return endedAt.thenApply(end -> handOvers.result(end - begunAt));
    }

    private void take(LockClient client, int turn) {
        if (turn >= load.locks() || endedAt.isDone()) {
            return;
        }
        Observed lock = locks.get(turn % locks.size());
        long askedAt = nanos.getAsLong();
        var unused = client.acquire(lock.name)
                .thenApply(held -> {
                    lock.enter(askedAt);
                    return held;
                })
                .thenComposeAsync(
                        held -> {
                            lock.leave();
                            return held.release();
                        },
                        afterHold)
                .thenRun(() -> {
                    if (left.decrementAndGet() == 0) {
                        endedAt.complete(nanos.getAsLong());
                    }
                    take(client, turn + load.clients());
                })
                .exceptionally(failure -> {
                    endedAt.completeExceptionally(failure);
                    return null;
                });
    }

    private final class Observed {

        private final String name;
        private boolean isHeld;
        private long releasedAt = Long.MIN_VALUE;

        Observed(String name) {
            this.name = name;
        }

        synchronized void enter(long askedAt) {
            if (isHeld) {
                throw new IllegalStateException("Two clients hold " + name + " at the same time");
            }
            isHeld = true;
            if (askedAt < releasedAt) {
                handOvers.done(nanos.getAsLong() - releasedAt);
            }
        }

        synchronized void leave() {
            isHeld = false;
            releasedAt = nanos.getAsLong();
        }
    }
}
