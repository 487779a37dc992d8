package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.runtime.internal.proposal.PendingEntries;
import java.util.List;

/**
 * One entry that an {@link ExecutionStage} offers for the log. The parts of a transaction are offered as such, and not
 * as one request, because the core puts a request into one array. They still get consecutive places, since no other
 * task runs in between. Only the last part has an outcome, which a subclass passes on.
 */
class OfferedEntry<R> extends PendingEntries<R> {

    private List<Proposal> unsent;

    OfferedEntry(Proposal entry) {
        this.unsent = List.of(entry);
    }

    @Override
    public final int count() {
        return 1;
    }

    @Override
    public final int byteCount() {
        return unsent.isEmpty() ? 0 : unsent.get(0).entryBytes();
    }

    @Override
    public final void addTo(List<Proposal> proposals) {
        proposals.addAll(unsent);
        // The payload is released here, because the log has its own copy.
        unsent = List.of();
    }

    @Override
    public final boolean taken() {
        return true;
    }

    @Override
    public void applied(int position, long index, Applied<R> applied) {
        // The last part has the outcome.
    }

    @Override
    public void failed(int position, RaftException cause) {
        // The last part fails too, and tells the caller.
    }
}
