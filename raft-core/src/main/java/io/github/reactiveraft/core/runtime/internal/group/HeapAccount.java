package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.session.Admission;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap.Grant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What one replica takes of its {@link ProcessHeap}, and what it may spend as a leader. For any thread. */
public final class HeapAccount implements HeapBudget {

    public static final String REMEDY = "raise -Xmx, or set store=rocksdb";

    /** What the objects of an empty replica take. */
    private static final long REPLICA_BYTES = 80 << 10;

    /** What a command may add to the state beside its own bytes. */
    private static final int COMMAND_BYTES = 256;

    private static final int SMALL_BATCH_BYTES = 64 << 10;

    private final ProcessHeap heap;
    private volatile boolean isUsed;
    private volatile boolean isOnDisk;
    private volatile boolean isQuotaFull;
    private volatile boolean isImporting;
    private volatile long stateBytes;
    private volatile long snapshotBytes;
    private volatile @Nullable Admission admitted;

    /** Null while the other members have not been asked. */
    private volatile @Nullable Granted granted = new Granted(Grant.UNLIMITED, 0);

    // Guarded by this.
    private long expectedBytes;
    private long replyBytes;
    private long chargedBytes;
    private long heldBytes;
    private boolean isClosed;

    /** @param stateBytes of the whole process at that moment, since all its leaders spend the same grants */
    private record Granted(Grant grant, long stateBytes) {}

    public HeapAccount(ProcessHeap heap) {
        this.heap = heap;
    }

    public ProcessHeap process() {
        return heap;
    }

    public void offerTo(StateMachine<?, ?, ?> machine) {
        isOnDisk = machine instanceof FileStateMachine;
        machine.drawOn(this);
    }

    /** Whether the state machine keeps to the budget. */
    public boolean isUsed() {
        return isUsed;
    }

    public boolean isOnDisk() {
        return isOnDisk;
    }

    public long stateBytes() {
        return stateBytes;
    }

    /** What the state takes on the heap, or will take when it has arrived. */
    public synchronized long heapBytes() {
        return isOnDisk ? 0 : Math.max(stateBytes, expectedBytes);
    }

    @Override
    public synchronized void resize(long bytes) {
        if (isClosed || (isUsed && bytes == stateBytes)) {
            return;
        }
        if (!isUsed && isOnDisk) {
            heap.onDiskCount.incrementAndGet();
        }
        isUsed = true;
        heap.stateBytes.addAndGet(bytes - stateBytes);
        stateBytes = bytes;
        charge();
    }

    @Override
    public void restored(long bytes) {
        resize(bytes);
        if (!isImporting && heap.isExhausted()) {
            throw new IllegalStateException("The snapshot does not fit into a heap of " + (heap.heapBytes >> 20)
                    + " MiB, and is unharmed: " + REMEDY);
        }
    }

    /** While the host watches an import, it stops a state that does not fit, so {@link #restored} does not throw. */
    public void importing(boolean isWatched) {
        isImporting = isWatched;
    }

    public synchronized void keepsReplies(long bytes) {
        if (isUsed && bytes != replyBytes) {
            replyBytes = bytes;
            charge();
        }
    }

    /** Reserves room for a state that is about to arrive, if it {@link Grant#fits fits}. */
    public boolean tryExpect(long bytes, boolean isNeeded) {
        synchronized (heap) {
            if (!heap.free().fits(bytes, isNeeded)) {
                return false;
            }
            synchronized (this) {
                expectedBytes = bytes;
                charge();
            }
            return true;
        }
    }

    /** The state of the other replicas has this size now. */
    public synchronized void expectAtMost(long bytes) {
        if (bytes < expectedBytes) {
            expectedBytes = bytes;
            charge();
        }
    }

    private void charge() {
        long bytes = isClosed ? 0 : REPLICA_BYTES + heapBytes() + replyBytes;
        heap.used.addAndGet(bytes - chargedBytes);
        chargedBytes = bytes;
    }

    /** For a state machine that decides when a command arrives: those that wait have taken their room already. */
    public void countWaiting(Admission commands) {
        admitted = commands;
    }

    /** The least that any member grants; null until a new leader has asked them. */
    public void grant(@Nullable Grant least) {
        granted = least == null ? null : new Granted(least, heap.stateBytes.get());
    }

    private Grant left() {
        Grant own = isOnDisk ? heap.free().onDisk() : heap.free();
        Granted others = granted;
        if (others == null) {
            return own;
        }
        Grant grant = others.grant();
        long spent = heap.stateBytes.get() - others.stateBytes();
        return own.min(new Grant(grant.room() - spent, grant.reserve(), grant.transactionBytes()));
    }

    @Override
    public long room() {
        Admission waiting = admitted;
        return left().room()
                - (waiting == null ? 0 : waiting.waitingBytes() + (long) COMMAND_BYTES * waiting.waitingCount());
    }

    @Override
    public long reserve() {
        return left().reserve();
    }

    @Override
    public long transactionLimit() {
        return Math.max(ProcessHeap.LEAST_TRANSACTION_BYTES, left().transactionBytes());
    }

    @Override
    public synchronized boolean tryHold(long batchBytes) {
        long more = batchBytes - heldBytes;
        if (isClosed) {
            return true;
        }
        long all = heap.held.addAndGet(more);
        boolean mustWait = granted == null
                ? all > ProcessHeap.LEAST_TRANSACTION_BYTES
                : all > batchBytes && all > transactionLimit();
        if (more > 0 && mustWait) {
            heap.held.addAndGet(-more);
            return false;
        }
        heldBytes = batchBytes;
        return true;
    }

    /** Whether a request or an answer is beyond the budget. */
    public boolean isTooLarge(long bytes) {
        return bytes > ProcessHeap.LEAST_TRANSACTION_BYTES && isUsed && bytes > messageLimit();
    }

    /** Takes the turn to join the parts of a transaction, unless another replica has it. */
    public boolean tryJoin(long nanos) {
        return heap.joining.tryTake(this, nanos);
    }

    public void endJoin() {
        heap.joining.end(this);
    }

    /**
     * A snapshot keeps the former versions of rows on the heap until it is written.
     *
     * @param appliedBytes the entries since its capture, which estimate those versions; 0 when it is written
     */
    public synchronized void keepsForSnapshot(long appliedBytes) {
        long bytes = isClosed ? 0 : Math.min(appliedBytes, heapBytes());
        heap.keptForSnapshots.addAndGet(bytes - snapshotBytes);
        snapshotBytes = bytes;
    }

    /** Whether nothing may be applied until the snapshot is written, which is then not throttled. */
    public boolean waitsForSnapshot() {
        return snapshotBytes > 0
                && heap.keptForSnapshots.get()
                        > Math.max(
                                ProcessHeap.LEAST_TRANSACTION_BYTES, heap.free().transactionBytes() / 2);
    }

    /** Lowers the held memory to the writes that a new draft takes over, or to 0 if they are only a small batch. */
    public synchronized void holdAtMost(long bytes) {
        tryHold(bytes < SMALL_BATCH_BYTES ? 0 : Math.min(heldBytes, bytes));
    }

    /** Gives back the memory that batches hold, when all their writes are applied or lost. */
    public synchronized void release() {
        if (heldBytes > 0) {
            heap.held.addAndGet(-heldBytes);
            heldBytes = 0;
        }
    }

    /** For the diagnosis. */
    public Optional<String> problem() {
        return isUsed && !isOnDisk && heap.free().isFull()
                ? Optional.of("has filled the memory budget of its heap of " + (heap.heapBytes >> 20)
                        + " MiB, so commands that add data are refused: remove data, " + REMEDY)
                : Optional.empty();
    }

    /** Warns that the memory budget is nearly full. Empty once it is full, because that is a {@link #problem}. */
    public Optional<String> warning() {
        Grant free = heap.free();
        return isUsed && !isOnDisk && free.isLow() && !free.isFull()
                ? Optional.of("has only " + (free.room() >> 20) + " MiB left in the memory budget of its heap of "
                        + (heap.heapBytes >> 20) + " MiB, and then refuses commands that add data: remove data, "
                        + REMEDY)
                : Optional.empty();
    }

    /** The replica has ended, or has not started. */
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            heap.onDiskCount.addAndGet(isUsed && isOnDisk ? -1 : 0);
            heap.stateBytes.addAndGet(-stateBytes);
            release();
            endJoin();
            keepsForSnapshot(0);
            charge();
        }
    }

    @Override
    public void quotaFull(boolean isFull) {
        isQuotaFull = isFull;
    }

    /** A full quota does not make a member unready, because reads and removals must still reach it. */
    public Optional<String> quotaProblem(String group) {
        return isQuotaFull
                ? Optional.of("Group " + group + " has filled its quota: remove data, or raise the quota")
                : Optional.empty();
    }
}
