package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.replicated.Applied;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;

/**
 * A request in the {@link ProposalQueue}, which has one or more entries. Unless it is withdrawn, each entry gets one
 * outcome, by {@link #applied} or {@link #failed}, in any order. A request cannot be failed as a whole, because some of
 * its entries may be in the log while others are refused.
 */
public abstract class PendingEntries<R> implements Disposable {

    private volatile boolean isCancelled;

    /** Whether its commands come from another process, which may send their tickets again. */
    boolean isRepeatable;

    /** Whether the node itself proposes it, and no caller. */
    boolean isOwn;

    /** If not null, the only command fails with this, unless it repeats a pending ticket, which may be in the log. */
    @Nullable
    Supplier<RaftException> refusal;

    /** Whether the request is urgent; null until the {@link ProposalQueue} has needed to know. */
    @Nullable
    Boolean isUrgent;

    public abstract int count();

    public abstract int byteCount();

    public abstract void addTo(List<Proposal> proposals);

    /** Called right before it is proposed; false if it is withdrawn. */
    public abstract boolean taken();

    /** The entry at this position of the request was applied. */
    public abstract void applied(int position, long index, Applied<R> applied);

    /** The entry at this position of the request is not logged, or this node will not see its outcome. */
    public abstract void failed(int position, RaftException cause);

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
