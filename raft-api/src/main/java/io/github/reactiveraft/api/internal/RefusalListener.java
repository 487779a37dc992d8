package io.github.reactiveraft.api.internal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Ticket;

/**
 * Hears of each attempt of a command that ends with "nothing was done", before a retry hides that. A simulated
 * scheduler implements it, so that the test kit can check the claim against the log.
 */
public interface RefusalListener {
    /** The listener that comes with a client's scheduler. In production, it does nothing. */
    static RefusalListener of(Object timers) {
        return timers instanceof RefusalListener own ? own : (ticket, refusal) -> {};
    }

    /** No attempt with this ticket so far is said to have any effect. */
    void onRefused(Ticket ticket, RaftException refusal);
}
