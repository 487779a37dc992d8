package io.github.reactiveraft.api.internal;

import org.jspecify.annotations.Nullable;

/**
 * Lets code above a client subscribe again to a refused command without giving it a new ticket. That code puts a scope
 * into the subscriber's context, under this class, and closes it when it stops trying. For any thread.
 */
public final class RetryScope {

    private @Nullable HeldTicket kept;
    private boolean isClosed;

    /** Releases the ticket of a refused command when the scope is closed, or when the next attempt is refused. */
    public synchronized void keep(HeldTicket ticket) {
        if (kept != null) {
            kept.release();
        }
        kept = ticket;
        if (isClosed) {
            ticket.release();
        }
    }

    public synchronized void close() {
        isClosed = true;
        if (kept != null) {
            kept.release();
        }
    }
}
