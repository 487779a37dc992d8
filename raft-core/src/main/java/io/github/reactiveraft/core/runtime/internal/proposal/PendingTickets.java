package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The commands of other processes that this leader is working on, by their tickets. A repetition gets the outcome of
 * the pending command, and no entry of its own. A repetition that is missed here gets into the log, and the replicas
 * recognise it. On the loop only.
 */
public final class PendingTickets<R> {

    private static final int TICKET_BYTES = 2 * Long.BYTES;

    /** The pending requests by their lowest ticket, so that a batch costs one element. Bounded by the admission. */
    private final TreeMap<TicketKey, Request<R>> requests = new TreeMap<>();

    private final Consumer<PendingEntries<R>> queue;

    private record Repetition<R>(int position, PendingEntries<R> pending) {}

    /** @param queue takes a repetition back if the first request is withdrawn */
    PendingTickets(Consumer<PendingEntries<R>> queue) {
        this.queue = queue;
    }

    public static PeerMessage question(Ticket ticket) {
        return MessageType.IS_PENDING.message(Bytes.of(ByteBuffer.allocate(TICKET_BYTES)
                .putLong(ticket.session())
                .putLong(ticket.sequence())
                .array()));
    }

    /** Answers a {@link #question}: with one byte if the ticket is pending, else with none. */
    Bytes answer(Bytes question) {
        ByteBuffer in = question.buffer();
        TicketKey key = in.remaining() < TICKET_BYTES ? new TicketKey(0, 0) : new TicketKey(in.getLong(), in.getLong());
        Request<R> request = candidate(key);
        return request != null && request.positionOf(key) >= 0 ? Bytes.of(new byte[] {1}) : Bytes.empty();
    }

    public static boolean isYes(RaftResponse response) {
        return response instanceof RaftResponse.Forwarded answer
                && answer.outcome() == RaftResponse.Forwarded.Outcome.DONE
                && answer.payload().length() > 0;
    }

    /** What is to be proposed for a request of another process; null if it is a repetition, or is refused. */
    @Nullable
    PendingEntries<R> admit(PendingEntries<R> pending) {
        Request<R> request = new Request<>(this, pending);
        Request<R> earlier = candidate(request.highest);
        if (earlier != null && earlier.highest.compareTo(request.lowest) >= 0) {
            for (Proposal command : request.commands) {
                int position = earlier.positionOf(TicketKey.of(command));
                if (position >= 0) {
                    earlier.join(position, pending);
                    return null;
                }
            }
        }
        if (pending.refusal != null) {
            pending.failed(0, pending.refusal.get());
            return null;
        }
        requests.put(request.lowest, request);
        return request;
    }

    private @Nullable Request<R> candidate(TicketKey key) {
        Map.Entry<TicketKey, Request<R>> below = requests.floorEntry(key);
        return below == null ? null : below.getValue();
    }

    /** Wraps a queued request, and passes each outcome on to that request and to the repetitions of its command. */
    private static final class Request<R> extends PendingEntries<R> {
        private final PendingTickets<R> tickets;
        private final PendingEntries<R> first;
        private final List<Proposal> commands;
        private final BitSet answered = new BitSet();
        private final List<Repetition<R>> repetitions = new ArrayList<>();

        /** The position of each ticket. Filled at the first search, because most requests overlap with no other. */
        private final Map<TicketKey, Integer> positions = new LinkedHashMap<>();

        private TicketKey lowest;
        private TicketKey highest;

        Request(PendingTickets<R> tickets, PendingEntries<R> first) {
            this.tickets = tickets;
            this.first = first;
            this.commands = new ArrayList<>(first.count());
            first.addTo(commands);
            lowest = TicketKey.of(commands.get(0));
            highest = lowest;
            for (Proposal command : commands) {
                TicketKey key = TicketKey.of(command);
                lowest = key.compareTo(lowest) < 0 ? key : lowest;
                highest = key.compareTo(highest) > 0 ? key : highest;
            }
        }

        /** The position of the unanswered command with this ticket; negative if there is none. */
        int positionOf(TicketKey key) {
            if (key.compareTo(lowest) < 0 || key.compareTo(highest) > 0) {
                return -1;
            }
            if (positions.isEmpty()) {
                for (int i = 0; i < commands.size(); i++) {
                    positions.putIfAbsent(TicketKey.of(commands.get(i)), i);
                }
            }
            int position = positions.getOrDefault(key, -1);
            return position < 0 || answered.get(position) ? -1 : position;
        }

        void join(int position, PendingEntries<R> repetition) {
            if (repetition instanceof PendingBatch<R> batch && batch.count() > 1) {
                batch.split();
            } else {
                repetitions.add(new Repetition<>(position, repetition));
            }
        }

        @Override
        public int count() {
            return first.count();
        }

        @Override
        public int byteCount() {
            return first.byteCount();
        }

        @Override
        public void addTo(List<Proposal> proposals) {
            first.addTo(proposals);
        }

        @Override
        public boolean taken() {
            boolean isTaken = first.taken();
            if (!isTaken) {
                tickets.requests.remove(lowest, this);
                repetitions.forEach(one -> tickets.queue.accept(one.pending()));
            }
            return isTaken;
        }

        @Override
        public void applied(int position, long index, Applied<R> applied) {
            List<PendingEntries<R>> others = settle(position);
            first.applied(position, index, applied);
            others.forEach(repetition -> repetition.applied(0, index, applied));
        }

        @Override
        public void failed(int position, RaftException cause) {
            List<PendingEntries<R>> others = settle(position);
            first.failed(position, cause);
            others.forEach(repetition -> repetition.failed(0, cause));
        }

        /** Marks one command as answered, and returns its repetitions. */
        private List<PendingEntries<R>> settle(int position) {
            answered.set(position);
            if (answered.nextClearBit(0) == commands.size()) {
                tickets.requests.remove(lowest, this);
            }
            if (repetitions.isEmpty()) {
                return List.of();
            }
            List<PendingEntries<R>> due = repetitions.stream()
                    .filter(one -> one.position() == position)
                    .map(Repetition::pending)
                    .toList();
            repetitions.removeIf(one -> one.position() == position);
            return due;
        }
    }
}
