package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.runtime.internal.proposal.TicketKey;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The writes that a leader has appended and not applied yet, and the draft that has them (ADR 0071). The next batch is
 * executed on that draft. A draft would also keep all writes that are applied meanwhile, so once those outweigh the
 * others, a new draft of the applied state assumes the others. On the loop only.
 */
final class Overlay {

    /** Bounded by the window of the {@link ExecutionStage}. */
    private final Deque<Writes> inFlight = new ArrayDeque<>();

    private final Set<TicketKey> tickets = new LinkedHashSet<>();
    private LeaderExecution.@Nullable Batch draft;
    private long inFlightBytes;
    private long appliedBytes;
    private boolean isDropped;

    /** @param index at which they will be applied */
    record Writes(List<ByteBuffer> parts, long index, int byteCount, TicketKey ticket) {}

    /** Whether a batch may be executed before all entries are applied. */
    boolean isUsable() {
        return !isDropped;
    }

    long inFlightBytes() {
        return inFlightBytes;
    }

    /** Which of these commands are in flight already. */
    BitSet repeats(List<Proposal> requests) {
        BitSet repeats = new BitSet();
        for (int i = 0; i < requests.size() && !tickets.isEmpty(); i++) {
            repeats.set(i, tickets.contains(TicketKey.of(requests.get(i))));
        }
        return repeats;
    }

    /** Hands the draft over to the next batch. If it is null, a new one has to assume {@link #inFlight}. */
    LeaderExecution.@Nullable Batch takeDraft() {
        if (appliedBytes >= inFlightBytes) {
            closeDraft();
        }
        LeaderExecution.Batch taken = draft;
        draft = null;
        appliedBytes = taken == null ? 0 : appliedBytes;
        return taken;
    }

    List<Writes> inFlight() {
        return List.copyOf(inFlight);
    }

    /** Takes the draft back. */
    void keep(LeaderExecution.Batch used) {
        draft = used;
        if (isDropped) {
            closeDraft();
        }
    }

    /** These writes were appended at the index that they name. */
    void add(Writes writes) {
        if (!isDropped) {
            inFlight.add(writes);
            inFlightBytes += writes.byteCount();
            tickets.add(writes.ticket());
        }
    }

    void applied(long index) {
        while (!inFlight.isEmpty() && inFlight.element().index() <= index) {
            Writes writes = inFlight.remove();
            inFlightBytes -= writes.byteCount();
            appliedBytes += writes.byteCount();
            tickets.remove(writes.ticket());
        }
    }

    /** Nothing may be built on the writes in flight. */
    void drop() {
        isDropped = true;
        inFlight.clear();
        tickets.clear();
        inFlightBytes = 0;
        closeDraft();
    }

    /** All entries have their outcome, so the next batch begins on the applied state alone. */
    void reset() {
        drop();
        isDropped = false;
    }

    private void closeDraft() {
        if (draft != null) {
            draft.close();
            draft = null;
        }
    }
}
