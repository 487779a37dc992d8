package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.core.replicated.Applied;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Decides the outcome of each entry that is offered to the core. An entry is definitely not done only if the core has
 * refused it. Once it is appended, its outcome is that of applying it, or unknown: even if this node's log is
 * truncated, another member may have the entry, and commit it (§5.4.2). Pure.
 */
final class EntryOutcomes<R> {

    private final NodeId self;

    /** The requests that the core has neither appended nor refused yet. */
    private List<PendingEntries<R>> offered = List.of();

    /** The requests with entries that are in this leader's log and not applied yet, in the order of the log. */
    private final Deque<Appended<R>> appended = new ArrayDeque<>();

    /** How many entries of the first appended request are applied. */
    private int appliedCount;

    private record Appended<R>(PendingEntries<R> request, long firstIndex) {}

    EntryOutcomes(NodeId self) {
        this.self = self;
    }

    /** The core is about to get these requests, and appends all or none of them. */
    void onOffered(List<PendingEntries<R>> requests) {
        offered = requests;
    }

    void onAppended(long firstIndex) {
        long index = firstIndex;
        for (PendingEntries<R> request : takeOffered()) {
            appended.add(new Appended<>(request, index));
            index += request.count();
        }
    }

    /** None of the offered entries is in the log. */
    void onRefused(RaftException refusal) {
        takeOffered().forEach(request -> fail(request, 0, refusal));
    }

    void onApplied(long index, Applied<R> applied) {
        Appended<R> first = appended.peek();
        if (first == null || first.firstIndex() + appliedCount != index) {
            return;
        }
        int position = appliedCount++;
        if (appliedCount == first.request().count()) {
            appended.remove();
            appliedCount = 0;
        }
        first.request().applied(position, index, applied);
    }

    /** Fails all entries with an unknown outcome: only the next leader will learn what becomes of them. */
    void onLeadershipLost() {
        RaftException unknown = new RaftException.OutcomeUnknown(
                self + " lost its leadership before the command was applied: it may still be", null);
        for (Appended<R> first = appended.poll(); first != null; first = appended.poll()) {
            int position = appliedCount;
            appliedCount = 0;
            fail(first.request(), position, unknown);
        }
        takeOffered().forEach(request -> fail(request, 0, unknown));
    }

    private List<PendingEntries<R>> takeOffered() {
        List<PendingEntries<R>> taken = offered;
        offered = List.of();
        return taken;
    }

    private void fail(PendingEntries<R> request, int firstPosition, RaftException cause) {
        for (int position = firstPosition; position < request.count(); position++) {
            request.failed(position, cause);
        }
    }

    /** The result of an applied command. Throws the reason if there is none. */
    static <R> R result(Applied<R> applied) {
        R result = applied.result();
        if (result != null) {
            return result;
        }
        throw switch (applied.kind()) {
            case EXECUTED ->
                new RaftException.ResultLost(
                        "Done, but the state machine answered with null: let it answer with a value", null);
            case REPEATED ->
                new RaftException.ResultLost("Done, but the result had no encoding and is not known any more", null);
            case EXPIRED ->
                new RaftException.SessionExpired(
                        "The command's session has ended: it was not executed now, open another session");
            case FORGOTTEN, NOTHING, OPENED ->
                new RaftException.OutcomeUnknown(
                        "The command's client has said before that it needs no outcome of it any more", null);
        };
    }
}
