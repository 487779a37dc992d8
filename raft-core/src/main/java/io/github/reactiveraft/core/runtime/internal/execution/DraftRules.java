package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.runtime.internal.proposal.TicketKey;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a leader may execute its next batch upon writes that are not applied yet (ADR 0071). Pure.
 *
 * <p>Replicas install writes only if the writes before them are at the index that they name. That check is enough as
 * long as an index stands for one set of writes. So a batch may build only on entries that were appended in the term
 * and at the indexes for which they were executed. Otherwise another leader's writes may be committed at those indexes,
 * and the replicas would install writes that were computed from a state which never existed.
 */
final class DraftRules {

    private final long windowBytes;

    /** The writes that are appended and not applied, oldest first. Their total size is below {@code windowBytes}. */
    private final Deque<Writes> inFlight = new ArrayDeque<>();

    private final Set<TicketKey> ticketsInFlight = new LinkedHashSet<>();
    private long inFlightBytes;

    /** The size of the writes that the draft still holds, although the state has them too by now. */
    private long appliedBytes;

    /** How many offered entries may change the state, and have no outcome yet. */
    private int awaitedCount;

    private boolean isExecuting;

    /** Whether the draft has the applied state plus the writes in flight, so that the next batch can continue it. */
    private boolean hasDraft;

    /** Whether it is unknown what the awaited entries will do. Then no batch begins until all have their outcome. */
    private boolean mustWait;

    /** The writes of one command, which will be applied at this index. */
    record Writes(List<ByteBuffer> parts, long index, int byteCount, TicketKey ticket) {}

    /** The term of a node, and the last index of its log. */
    record LogEnd(long term, long lastIndex) {}

    /** @param windowBytes writes in flight that total this size are not kept, as they would be on the heap twice */
    DraftRules(long windowBytes) {
        this.windowBytes = windowBytes;
    }

    /** Whether nothing is under way, so that the next batch begins on the applied state alone. */
    boolean isIdle() {
        return awaitedCount == 0 && !isExecuting;
    }

    /** Whether a batch may begin although entries are awaited. */
    boolean mayRunAhead() {
        return !mustWait;
    }

    /** Whether the draft of the last batch is still of use. If not, the caller closes it. */
    boolean hasDraft() {
        return hasDraft;
    }

    /** The writes that are appended and not applied yet, which a new draft has to assume. */
    List<Writes> inFlight() {
        return List.copyOf(inFlight);
    }

    long inFlightBytes() {
        return inFlightBytes;
    }

    /** Which of these commands are in flight already. */
    BitSet repeats(List<Proposal> requests) {
        BitSet repeats = new BitSet();
        for (int i = 0; i < requests.size() && !ticketsInFlight.isEmpty(); i++) {
            repeats.set(i, ticketsInFlight.contains(TicketKey.of(requests.get(i))));
        }
        return repeats;
    }

    /** A batch begins. A draft would grow for ever, so it ends when its applied writes outweigh those in flight. */
    void onBatchBegun() {
        isExecuting = true;
        if (!hasDraft || appliedBytes >= inFlightBytes) {
            hasDraft = false;
            appliedBytes = 0;
        }
    }

    /** An entry of the batch is about to be offered to the core. */
    void onOffering() {
        awaitedCount++;
    }

    /** An entry is about to be offered whose effect no draft has, such as a switch of the command version. */
    void onOfferingBarrier() {
        awaitedCount++;
        waitForAll();
    }

    /**
     * All entries of the batch were offered.
     *
     * @param planned where the log ends if the entries have the places for which they were executed
     * @param actual where it does end
     * @param allowsRunAhead whether the state machine lets the next batch begin before this one is applied
     */
    void onBatchEnded(LogEnd planned, LogEnd actual, boolean allowsRunAhead, List<Writes> appended) {
        boolean isInPlace = planned.equals(actual);
        if (isInPlace && allowsRunAhead && !mustWait) {
            appended.forEach(this::add);
            hasDraft = true;
        } else {
            waitForAll();
        }
        if (inFlightBytes >= windowBytes) {
            waitForAll();
        }
        isExecuting = false;
        resetIfIdle();
    }

    private void add(Writes writes) {
        inFlight.add(writes);
        inFlightBytes += writes.byteCount();
        ticketsInFlight.add(writes.ticket());
    }

    /**
     * An awaited entry was applied.
     *
     * @param hasLostWrites whether its session has kept its writes from the state machine, so that no later ones will
     *     be installed either
     */
    void onApplied(long index, boolean hasLostWrites) {
        while (!inFlight.isEmpty() && inFlight.element().index() <= index) {
            Writes writes = inFlight.remove();
            inFlightBytes -= writes.byteCount();
            appliedBytes += writes.byteCount();
            ticketsInFlight.remove(writes.ticket());
        }
        if (hasLostWrites) {
            waitForAll();
        }
        awaitedCount--;
        resetIfIdle();
    }

    /** An awaited entry was refused, or the leadership was lost before it was applied. */
    void onFailed() {
        waitForAll();
        awaitedCount--;
        resetIfIdle();
    }

    private void resetIfIdle() {
        if (isIdle()) {
            waitForAll();
            mustWait = false;
        }
    }

    private void waitForAll() {
        mustWait = true;
        hasDraft = false;
        inFlight.clear();
        ticketsInFlight.clear();
        inFlightBytes = 0;
    }
}
