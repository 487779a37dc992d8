package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.replicated.Applied;
import java.util.List;
import reactor.core.Disposable;

/**
 * A request in the {@link ProposalQueue}, which becomes one or more consecutive entries. It is answered once: by
 * {@link #taken} if it is withdrawn, else by {@link #applied} for its last entry, or by {@link #failed}.
 */
public abstract class PendingEntries<R> implements Disposable {

    private volatile boolean isCancelled;

    /** The index of its next entry to be applied, and of its last one; set when the core has accepted them. */
    long nextIndex;

    public long lastIndex;

    /** Whether its commands come from another process, which may send their tickets again. */
    boolean isRepeatable;

    public abstract int count();

    public abstract int byteCount();

    public abstract void addTo(List<Proposal> proposals);

    /** Called right before it is proposed; false if it is withdrawn. */
    public abstract boolean taken();

    /** Called for each of its entries, in order. */
    public abstract void applied(long index, Applied<R> applied);

    /** Its remaining entries have no outcome, or none that this node will see. */
    public abstract void failed(RaftException cause);

    /** The entry at this position of the request is not logged. A request of several entries overrides this. */
    public void rejected(int position, RaftException cause) {
        failed(cause);
    }

    /** Its subscriber has cancelled. */
    @Override
    public final void dispose() {
        isCancelled = true;
    }

    @Override
    public final boolean isDisposed() {
        return isCancelled;
    }
}
