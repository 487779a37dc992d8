package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * Divides a host's memory and background bandwidth among the replicas that use them, so that a single busy group gets
 * all of it. Shares are computed on the host's loop in each heartbeat interval, and read on any thread.
 */
public final class HostBudgets {
    /** The receiver limits this, because only it knows how many leaders offer a snapshot. */
    private static final int MAX_FETCHES = 4;

    /** Commands, reads, the end of the log, and a window for each of two peers. */
    private static final int BUFFERS_PER_GROUP = 5;

    private static final int MIN_BUFFER_BYTES = 64 * 1024;

    private final long memoryBytes;
    private final ProcessHeap heap;
    private final Scheduler loop;
    private final Deque<Sinks.Empty<Void>> fetches = new ArrayDeque<>();
    private volatile int bufferBytes = Integer.MAX_VALUE;
    private volatile int backgroundCount;
    private volatile int applyingCount;

    public HostBudgets(long memoryBytes, ProcessHeap heap, Scheduler loop) {
        this.memoryBytes = memoryBytes;
        this.heap = heap;
        this.loop = loop;
    }

    public void divide(Collection<HostedReplica> replicas) {
        // For buffers, and as much again for the changes that watchers may need.
        long halfBytes = (heap.usedBytes() == 0 ? memoryBytes : Math.min(memoryBytes, heap.bufferBytes())) / 2;
        long keptBytes = 0;
        // Those that keep less than this use a quarter of the memory at most; the others share another quarter.
        long fewChanges = halfBytes / 2 / Math.max(1, replicas.size());
        int awake = 0;
        int background = 0;
        int applying = 0;
        int watched = 0;
        for (HostedReplica replica : replicas) {
            awake += replica.idle().isIdle() ? 0 : 1;
            background += replica.sampleBackgroundWork() ? 1 : 0;
            applying += replica.sampleApplying() ? 1 : 0;
            keptBytes += replica.keptBytes();
            watched += replica.keptBytes() > fewChanges / 4 ? 1 : 0;
        }
        bufferBytes = Math.max(MIN_BUFFER_BYTES, share(halfBytes / BUFFERS_PER_GROUP, awake));
        backgroundCount = background;
        applyingCount = applying;
        int watchBytes = Integer.highestOneBit(share(halfBytes / 2, watched));
        replicas.forEach(replica -> replica.limitChanges(watchBytes));
        if (keptBytes > halfBytes) {
            replicas.forEach(HostedReplica::dropExcessChanges);
        }
    }

    HeapAccount newAccount() {
        return new HeapAccount(heap);
    }

    private static int share(long bytes, int count) {
        return (int) Math.min(Integer.MAX_VALUE, bytes / Math.max(1, count));
    }

    int bufferBytes() {
        return bufferBytes;
    }

    int backgroundCount() {
        return backgroundCount;
    }

    int applyingCount() {
        return applyingCount;
    }

    /** Fetches take turns in the order in which they were asked for; each replica has one at most. */
    <T> Mono<T> admitFetch(Mono<T> fetch, Scheduler groupLoop) {
        return Mono.defer(() -> {
            Sinks.Empty<Void> turn = Sinks.empty();
            change(() -> fetches.add(turn));
            return turn.asMono().publishOn(groupLoop).then(fetch).doFinally(end -> change(() -> fetches.remove(turn)));
        });
    }

    private void change(Runnable change) {
        loop.schedule(() -> {
            change.run();
            fetches.stream().limit(MAX_FETCHES).forEach(Sinks.Empty::tryEmitEmpty);
        });
    }
}
