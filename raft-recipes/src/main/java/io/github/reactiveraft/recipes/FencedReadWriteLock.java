package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;

/**
 * A fair lock for many readers or one writer: a reader waits behind a waiting writer. An owner that writes may also
 * read. An owner that only reads and asks to write gets {@link RaftException.Rejected}, as it would wait for itself.
 */
public final class FencedReadWriteLock {

    private static final int ALL = Integer.MAX_VALUE;

    private final LeaseAcquirer leases;
    private final String name;

    FencedReadWriteLock(LeaseAcquirer leases, String name) {
        this.leases = leases;
        this.name = name;
    }

    /** Shared with other readers. */
    public FencedLock readLock() {
        return new FencedLock(leases, PermitRules.Permits.of(name, ALL, 1, ""), true);
    }

    /** Exclusive. */
    public FencedLock writeLock() {
        return new FencedLock(leases, PermitRules.Permits.of(name, ALL, ALL, ""), true);
    }
}
