package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;

/**
 * A distributed lock for many readers or one writer. Get it from {@link Recipes#readWriteLock}. It is fair, so a new
 * reader queues behind a waiting writer.
 *
 * <p>The owner of the write lock may also acquire the read lock. A read lock cannot be upgraded: an owner that holds
 * only the read lock and requests the write lock gets {@link RaftException.Rejected}, because it would wait for itself.
 */
public final class FencedReadWriteLock {

    private static final int ALL = Integer.MAX_VALUE;

    private final LeaseAcquirer leases;
    private final String name;

    FencedReadWriteLock(LeaseAcquirer leases, String name) {
        this.leases = leases;
        this.name = name;
    }

    /** Returns the read lock, which many owners can hold at the same time. */
    public FencedLock readLock() {
        return new FencedLock(leases, PermitRules.Permits.of(name, ALL, 1, ""), true);
    }

    /** Returns the write lock, which excludes all other readers and writers. */
    public FencedLock writeLock() {
        return new FencedLock(leases, PermitRules.Permits.of(name, ALL, ALL, ""), true);
    }
}
