package io.github.reactiveraft.recipes;

import java.time.Duration;

/** What {@link RecipeAdmin} has revoked. */
public interface Revocation {
    /** The number of leases that were revoked. */
    int leaseCount();

    /**
     * How long it takes until all revoked leases are available to other clients. A change of the cluster's leader can
     * prolong that.
     */
    Duration passesOnIn();
}
