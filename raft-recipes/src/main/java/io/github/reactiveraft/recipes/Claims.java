package io.github.reactiveraft.recipes;

import java.util.List;

/** Who holds a name and who waits for it, at one moment. */
public interface Claims {
    /** The first 1,000 holders, the oldest first. A reentrant owner is listed for each of its leases. */
    List<ClaimInfo> holders();

    /** The first 1,000 waiters, in their order. */
    List<ClaimInfo> waiters();

    /** Also counts those that are not listed. */
    int holderCount();

    /** Also counts those that are not listed. */
    int waiterCount();
}
