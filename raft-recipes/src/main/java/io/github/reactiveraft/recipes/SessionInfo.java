package io.github.reactiveraft.recipes;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The session of one {@link Recipes}, see {@link RecipeAdmin#sessions}. */
public interface SessionInfo {
    /** The id of the session, which you can pass to {@link RecipeAdmin#revokeSession}. */
    long id();

    /**
     * What the client says about itself, see {@link Recipes.Builder#description}. It may contain any character. Empty
     * if the client or its cluster had command version 1 when the session was opened.
     */
    String description();

    /**
     * When the session was opened, by the cluster's clock (the log time). Empty if the client or its cluster had
     * command version 1 at that time.
     */
    Optional<Instant> openedAt();

    /** The session timeout: how long the session lasts after each renewal. */
    Duration timeout();

    /** The time until the session expires unless it is renewed, measured from the cluster's latest command. */
    Duration expiresIn();

    /** Whether the session was revoked, but has not expired yet. */
    boolean isRevoked();

    /** The number of leases that the session holds. */
    int heldCount();

    /** The number of leases that the session is waiting for. */
    int waitingCount();
}
