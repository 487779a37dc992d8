package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Recognises the commands that may renew a lease, and so must not wait behind the floods of other clients: small
 * commands of a client that has no other one under way. A ticket's lag alone does not tell that, because a refused
 * command keeps its ticket while it waits in the client. So this counts each session's commands. For any thread.
 */
public final class UrgentCommands {

    /** The largest command that can be urgent, in bytes. */
    public static final int SMALL_BYTES = 256;

    /** The largest urgent command if the leader executes commands. It fits the largest acknowledgement of a worker. */
    public static final int EXECUTED_BYTES = 256 << 10;

    /** Bounded by the admission of commands. */
    private final Map<Long, Integer> countBySession = new LinkedHashMap<>();

    /** Counts a command until it {@link #leave leaves}, and returns whether it is urgent. */
    public boolean enter(Ticket ticket, Bytes payload) {
        boolean isAlone = enter(ticket.session());
        return (isAlone || ticket.lag() == 0) && payload.length() <= SMALL_BYTES;
    }

    /** Counts any request of a session until it {@link #leave leaves}, and returns whether it is the only one. */
    synchronized boolean enter(long session) {
        return countBySession.merge(session, 1, Integer::sum) == 1;
    }

    public synchronized void leave(long session) {
        countBySession.computeIfPresent(session, (same, count) -> count == 1 ? null : count - 1);
    }
}
