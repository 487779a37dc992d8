package io.github.reactiveraft.recipes;

import java.util.List;

/**
 * The holders of a lock or another recipe, and those who wait for it, at one moment. See {@link RecipeAdmin#claims}.
 */
public interface Claims {
    /** The first 1,000 holders, the oldest first. A reentrant owner is listed for each of its leases. */
    List<ClaimInfo> holders();

    /** The first 1,000 waiters, in their order. */
    List<ClaimInfo> waiters();

    /** The total number of holders, including those beyond the limit of {@link #holders}. */
    int holderCount();

    /** The total number of waiters, including those beyond the limit of {@link #waiters}. */
    int waiterCount();
}
