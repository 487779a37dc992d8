package io.github.reactiveraft.recipes;

/**
 * Describes a claim: one request for a lock or another lease, which is either granted or still waiting. See
 * {@link RecipeAdmin#claims}.
 */
public interface ClaimInfo {
    /** The session of the client that made this claim. */
    SessionInfo session();

    /** The {@link Lease#token fencing token}, or 0 while the claim is waiting. */
    long token();

    /**
     * Whether this claim excludes all other holders: it is for a write lock, leadership, or all permits of a semaphore.
     */
    boolean isExclusive();

    /** The number of permits claimed from a semaphore; 1 for all other kinds of recipes. */
    int permits();

    /** The name that was given to {@link FencedLock#ownedBy}; empty if none was. */
    String owner();

    /** Whether this claim or its session was revoked, but the lease is not yet available to the next holder. */
    boolean isRevoked();
}
