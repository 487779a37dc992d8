package io.github.reactiveraft.recipes;

import org.jspecify.annotations.Nullable;

/**
 * A {@link Lease} ended before its work did. The work was cancelled and may be half done; somebody else may hold by
 * now.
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
