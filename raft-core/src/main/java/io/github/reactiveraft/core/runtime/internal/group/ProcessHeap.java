package io.github.reactiveraft.core.runtime.internal.group;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget of a process, on which each of its replicas draws through a {@link HeapAccount} (ADR 0060). States
 * may take seven tenths of it, and another tenth is their reserve. Whatever they leave is for transactions. For any
 * thread.
 */
public final class ProcessHeap {

    private static final long MIB = 1 << 20;

    /** For the JVM, and for the queues and buffers with their default limits. */
    private static final long BASE_BYTES = 80 * MIB;

    /**
     * A transaction is on the heap about so many times at once: as rows, as writes, in the log and for watchers, with
     * the gaps that large arrays leave.
     */
    private static final int TRANSACTION_COPIES = 4;

    /** So much is always allowed, so that a process which is over its budget can still be emptied. */
    static final long LEAST_TRANSACTION_BYTES = 4 * MIB;

    private static final long SIMULATED_BYTES = 64L << 30;

    /** This must be static, because the nodes of one JVM have nothing in common but its heap. */
    private static final ProcessHeap REAL = new ProcessHeap(Runtime.getRuntime().maxMemory());

    final long heapBytes;

    /** What the accounts have on the heap. */
    final AtomicLong used = new AtomicLong();

    /** The sizes of all states, also of those on disk. */
    final AtomicLong stateBytes = new AtomicLong();

    /** The writes that leaders have begun and not applied yet. */
    final AtomicLong held = new AtomicLong();

    /** See {@link HeapAccount#keepsForSnapshot}. */
    final AtomicLong keptForSnapshots = new AtomicLong();

    final JoinTurn joining = new JoinTurn();

    final AtomicInteger onDiskCount = new AtomicInteger();

    ProcessHeap(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    public static ProcessHeap real() {
        return REAL;
    }

    /** A heap of its own for a process in virtual time, whose run must not depend on the JVM. */
    public static ProcessHeap simulated() {
        return new ProcessHeap(SIMULATED_BYTES);
    }

    public long budgetBytes() {
        return heapBytes - Math.min(BASE_BYTES, heapBytes / 5 * 2);
    }

    /** With the cache of rows that states on disk have. */
    public long usedBytes() {
        return used.get() + (onDiskCount.get() > 0 ? Math.min(128 * MIB, heapBytes / 8) : 0);
    }

    /** What the buffers of a host may take. They shrink as the states grow. */
    public long bufferBytes() {
        return (heapBytes - Math.min(budgetBytes(), usedBytes())) / 3;
    }

    public Grant free() {
        return Grant.of(budgetBytes(), usedBytes());
    }

    /** How much more the states may take before the process could run out of memory. */
    public long roomBeforeExhaustion() {
        return Math.max(budgetBytes() / 10 * 8, Math.min(heapBytes / 20 * 17, heapBytes - 56 * MIB)) - usedBytes();
    }

    /** Sizes are estimates, and whatever fits has to open. So the JVM must confirm that the heap is almost full. */
    boolean isExhausted() {
        Runtime jvm = Runtime.getRuntime();
        return roomBeforeExhaustion() < 0 && jvm.totalMemory() - jvm.freeMemory() > heapBytes / 4 * 3;
    }

    /** What a process lets a leader spend; see {@link io.github.reactiveraft.api.HeapBudget}. */
    public record Grant(long room, long reserve, long transactionBytes) {

        public static final Grant UNLIMITED = new Grant(Long.MAX_VALUE / 4, 0, Long.MAX_VALUE);

        public static Grant of(long budgetBytes, long usedBytes) {
            return new Grant(
                    budgetBytes / 10 * 7 - usedBytes, budgetBytes / 10, (budgetBytes - usedBytes) / TRANSACTION_COPIES);
        }

        /** For a replica on disk, whose state may grow as it likes. */
        public Grant onDisk() {
            return new Grant(UNLIMITED.room, 0, transactionBytes);
        }

        /** The part of each of several leaders, which do not know what the others are spending. */
        public Grant sharedBy(int count) {
            return new Grant(room / count, reserve / count, transactionBytes / count);
        }

        public Grant min(Grant other) {
            long least = Math.min(room, other.room);
            return new Grant(
                    least,
                    Math.min(room + reserve, other.room + other.reserve) - least,
                    Math.min(transactionBytes, other.transactionBytes));
        }

        /**
         * Whether a new replica has room.
         *
         * @param isNeeded whether the replica replaces a lost one, and so may go beyond the reserve
         */
        public boolean fits(long replicaBytes, boolean isNeeded) {
            return replicaBytes <= room + (isNeeded ? 2 * reserve : 0);
        }

        /**
         * How many more bytes a state from a backup may take. A group that takes the place of a lost one gets as much
         * as a {@link #fits needed} replica, because its hosts may have been full when it was saved.
         *
         * @param sparesOthers whether the budget must not be {@link #isFull full} afterwards
         */
        public long roomForImport(boolean sparesOthers) {
            return sparesOthers ? room - reserve / 3 : room + 2 * reserve;
        }

        /** Whether the states have taken four fifths of their room, which is seven times the reserve. */
        public boolean isLow() {
            return room < reserve / 5 * 7;
        }

        /** Whether writes are refused, or are about to be. */
        public boolean isFull() {
            return room < reserve / 3;
        }
    }
}
