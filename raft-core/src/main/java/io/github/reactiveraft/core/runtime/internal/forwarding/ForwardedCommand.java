package io.github.reactiveraft.core.runtime.internal.forwarding;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.TraceContext;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Ticket;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

/**
 * A command on its way from a follower to the leader.
 *
 * @param claim called right before it is sent; false withdraws it
 * @param context of its subscriber, which may have a trace
 */
record ForwardedCommand(
        NodeId leader, @Nullable Ticket ticket, Bytes payload, BooleanSupplier claim, ContextView context) {

    int byteCount() {
        return EntryBatch.ENTRY_OVERHEAD + payload.length();
    }

    /** Whether it may go in a batch. A batch has no room for a trace, and fetching a left-out result needs a ticket. */
    boolean isBatchable() {
        return ticket != null && !context.hasKey(TraceContext.class);
    }
}
