package io.github.reactiveraft.recipes;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a {@link Lease} ended before the work under it had finished. The work was cancelled and may be partly
 * done. Another client may already hold the lock, permits or item.
 */
public final class LeaseLostException extends RuntimeException {

    private final transient Lease lease;

    LeaseLostException(Lease lease, @Nullable Throwable cause) {
        super(lease + " is not held any more: acquire it again before you go on", cause);
        this.lease = lease;
    }

    /** The lease that has ended. */
    public Lease lease() {
        return lease;
    }
}
