package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Ticket;

/** Identifies a command: all its repetitions have the same session and sequence number. */
public record TicketKey(long session, long sequence) implements Comparable<TicketKey> {

    public static TicketKey of(Proposal command) {
        return new TicketKey(command.session(), Ticket.sequence(command.sequence()));
    }

    @Override
    public int compareTo(TicketKey other) {
        return session == other.session ? Long.compare(sequence, other.sequence) : Long.compare(session, other.session);
    }
}
