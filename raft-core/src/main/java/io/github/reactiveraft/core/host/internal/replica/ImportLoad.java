package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Watches a replica load a state that comes from a backup, whose size on the heap nobody knows beforehand. It holds
 * back the rest of the snapshot once the memory budget is used up, and the host then closes the replica. For any
 * thread.
 */
public final class ImportLoad {

    /** So small a copy costs the other groups no room worth mentioning, even if they have none left. */
    static final long SMALL_COPY_BYTES = 1 << 20;

    private final HeapAccount heap;
    private final AtomicLong readBytes = new AtomicLong();
    private volatile long snapshotBytes;
    private volatile boolean isPending;
    private volatile boolean hasNeighbours;
    private volatile boolean isCopy;
    private volatile boolean hasStopped;

    ImportLoad(HeapAccount heap, boolean isImported) {
        this.heap = heap;
        this.isPending = isImported;
    }

    /** Whether the state takes memory of the budget, and the host has yet to accept it. */
    public boolean isPending() {
        return isPending && heap.isUsed() && !heap.isOnDisk();
    }

    /** Nothing limits the state any more but the rules for all replicas. */
    public void accept() {
        isPending = false;
        heap.importing(false);
    }

    /** Notes that other groups have states on this heap. A copy must leave them room for writes. */
    public void spareOthers(boolean isOfCopy) {
        hasNeighbours = true;
        isCopy = isOfCopy;
    }

    /** How many more bytes the state may take; negative if it has taken too many. */
    public long room() {
        ProcessHeap process = heap.process();
        long inBudget = process.free().roomForImport(isCopy && heap.stateBytes() > SMALL_COPY_BYTES);
        return Math.min(process.roomBeforeExhaustion(), hasNeighbours ? inBudget : Long.MAX_VALUE);
    }

    /** Whether the state does not fit, which is final if chunks were held back. */
    public boolean isTooLarge() {
        return hasStopped || room() < 0;
    }

    /** The size of the whole state, if the rest of the snapshot is like what was read; 0 before the first rows. */
    public long estimatedBytes() {
        long read = readBytes.get();
        return read == 0 ? 0 : (long) (heap.stateBytes() * Math.max(1, (double) snapshotBytes / read));
    }

    /** Passes on chunks while the state fits, and then just stops: a failure would make the replica look damaged. */
    Flux<ByteBuffer> admit(Flux<ByteBuffer> chunks, long byteCount) {
        if (!isPending()) {
            return chunks;
        }
        heap.importing(true);
        snapshotBytes = byteCount;
        AtomicLong givenBytes = new AtomicLong();
        return chunks.concatMap(chunk -> next(chunk, givenBytes), 0).doOnComplete(() -> readBytes.set(byteCount));
    }

    private Mono<ByteBuffer> next(ByteBuffer chunk, AtomicLong givenBytes) {
        if (isPending && room() < 0) {
            hasStopped = true;
            return Mono.never();
        }
        // Only earlier chunks count as read, because a state machine tells their size when it gets the next one.
        readBytes.set(givenBytes.getAndAdd(chunk.remaining()));
        return Mono.just(chunk);
    }
}
