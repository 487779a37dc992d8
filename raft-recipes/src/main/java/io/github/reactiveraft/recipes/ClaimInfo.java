package io.github.reactiveraft.recipes;

/** One holder or waiter, see {@link RecipeAdmin#claims}. */
public interface ClaimInfo {
    /** Who it is. */
    SessionInfo session();

    /** The {@link Lease#token}; 0 while it waits. */
    long token();

    /** Whether it leaves nothing to others: a write lock, the lead, or all permits of a semaphore. */
    boolean isExclusive();

    /** The permits of a semaphore; 1 for all other kinds. */
    int permits();

    /** The name that was given to {@link FencedLock#ownedBy}; empty if none was. */
    String owner();

    /** Whether it or its session was revoked, and it has not passed on yet. */
    boolean isRevoked();
}
