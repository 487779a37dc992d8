package io.github.reactiveraft.recipes;

import java.time.Duration;

/** What {@link RecipeAdmin} has revoked. */
public interface Revocation {
    /** The leases that were held. */
    int leaseCount();

    /** How long until the last of them passes on. A change of the cluster's leader can prolong that. */
    Duration passesOnIn();
}
