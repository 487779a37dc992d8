package io.github.reactiveraft.core.runtime;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;

/**
 * Classifies storage failures by their effect on the node. A failure in the log or in an adopted snapshot stops the
 * node, unless it is {@link #isPassing temporary}. A failure in a snapshot that is still being written or fetched
 * {@link #costsOneSnapshot loses only that snapshot}, and the node continues. Any other exception is a bug, and stops
 * the node.
 */
public final class StorageFailures {

    private StorageFailures() {}

    /**
     * Whether the failure is temporary: the disk is full, or no file descriptor is left. Nothing was changed, so the
     * caller retries until it works.
     */
    public static boolean isPassing(Throwable failure) {
        return failure instanceof StorageException storage && storage.reason() == Reason.FULL;
    }

    /**
     * Whether a failure to store a new snapshot loses only that snapshot. This holds for every
     * {@link StorageException}: the node logs it, and tries another snapshot later.
     */
    public static boolean costsOneSnapshot(Throwable failure) {
        return failure instanceof StorageException;
    }

    /** Whether the failure means that data that was read or received is corrupt. This node's disk may still be fine. */
    public static boolean isDamage(Throwable failure) {
        return failure instanceof StorageException storage && storage.reason() == Reason.CORRUPT;
    }
}
