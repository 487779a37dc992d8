package io.github.reactiveraft.recipes;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The session of one {@link Recipes}, see {@link RecipeAdmin#sessions}. */
public interface SessionInfo {
    /** For {@link RecipeAdmin#revokeSession}. */
    long id();

    /**
     * What the client says about itself, see {@link Recipes.Builder#description}. It may contain any character. Empty
     * if the client or its cluster had command version 1 when the session was opened.
     */
    String description();

    /** The log's time at which it was opened; empty in the same cases as the description. */
    Optional<Instant> openedAt();

    /** How long it lasts after each renewal. */
    Duration timeout();

    /** How long it lasts if it is not renewed, as of the cluster's latest command. */
    Duration expiresIn();

    /** Whether it was revoked, and only waits for its end. */
    boolean isRevoked();

    /** The leases that it holds. */
    int heldCount();

    /** The leases that it waits for. */
    int waitingCount();
}
