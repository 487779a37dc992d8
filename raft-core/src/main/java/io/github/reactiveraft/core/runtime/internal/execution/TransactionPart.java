package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.runtime.internal.proposal.PendingEntries;
import java.util.List;

/**
 * One entry for the log. The parts of a transaction are offered as such, and not as one request, because the core puts
 * a request into one array. They still get consecutive places, since no other task runs in between.
 */
class TransactionPart<R> extends PendingEntries<R> {

    List<Proposal> logged;

    TransactionPart(Proposal entry) {
        this.logged = List.of(entry);
    }

    @Override
    public int count() {
        return 1;
    }

    @Override
    public int byteCount() {
        return logged.isEmpty() ? 0 : logged.get(0).entryBytes();
    }

    @Override
    public void addTo(List<Proposal> proposals) {
        proposals.addAll(logged);
        // The log has its own copy.
        logged = List.of();
    }

    @Override
    public boolean taken() {
        return true;
    }

    @Override
    public void applied(long index, Applied<R> applied) {
        // The last part has the outcome.
    }

    @Override
    public void failed(RaftException cause) {
        // The last part fails too, and tells the caller.
    }
}
