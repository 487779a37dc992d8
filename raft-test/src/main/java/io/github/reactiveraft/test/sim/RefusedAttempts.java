package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.protocol.Effect;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a refusal which says "nothing was done" is true: no entry with the same ticket that was appended before
 * the refusal is ever executed. A retry with that ticket would hide such a mistake from the caller.
 */
final class RefusedAttempts {
    /** The lowest session that is checked. Lower ones are of clusters without an id, and may repeat across groups. */
    private static final long FIRST_UNIQUE_SESSION = 1L << 52;

    private final Consumer<Throwable> failures;
    private final Map<TicketId, Command> commands = new HashMap<>();

    private record TicketId(long session, long sequence) {}

    /** What has happened to one ticket. */
    private static final class Command {
        final TicketId ticket;
        int appendedCount;
        int refusedCount;
        String refusal = "";

        @Nullable
        EntryId executed;

        Command(TicketId ticket) {
            this.ticket = ticket;
        }
    }

    /** @param number how many entries with this ticket were appended before this one */
    private record Appended(Command command, int number) {}

    RefusedAttempts(Consumer<Throwable> failures) {
        this.failures = failures;
    }

    void onRefused(Ticket ticket, RaftException refusal) {
        Command command = commands.get(new TicketId(ticket.session(), ticket.sequence()));
        if (command != null) {
            command.refusedCount = command.appendedCount;
            command.refusal = refusal.toString();
            if (command.executed != null) {
                fail(command);
            }
        }
    }

    private void fail(Command command) {
        failures.accept(new AssertionError("Nothing was said to be done for the command " + command.ticket.sequence()
                + " of session " + command.ticket.session() + ", but its entry " + command.executed + " is executed: "
                + command.refusal));
    }

    /** The entries of one group. */
    final class OfGroup {
        private final Map<EntryId, Appended> unexecuted = new HashMap<>();

        void onAccepted(Effect.Accepted accepted) {
            long index = accepted.firstIndex();
            for (Proposal proposal : accepted.proposals()) {
                if (proposal.type() == EntryType.COMMAND && proposal.session() >= FIRST_UNIQUE_SESSION) {
                    TicketId ticket = new TicketId(proposal.session(), Ticket.sequence(proposal.sequence()));
                    Command command = commands.computeIfAbsent(ticket, Command::new);
                    unexecuted.put(new EntryId(accepted.term(), index), new Appended(command, command.appendedCount++));
                }
                index++;
            }
        }

        void onExecuted(EntryId id) {
            Appended entry = unexecuted.remove(id);
            if (entry != null) {
                entry.command().executed = id;
                if (entry.number() < entry.command().refusedCount) {
                    fail(entry.command());
                }
            }
        }
    }
}
