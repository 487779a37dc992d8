package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.RaftResponse.Digest;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.replicated.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Entries that a state machine that blocks applies in one turn on its thread, and what the loop has to publish of it.
 */
final class BlockingBatch<R> {

    private final Replica<?, R> replica;
    private final StateDigests<R> digests;
    private final NodeTime time;
    private final List<Applied<R>> outcomes = new ArrayList<>();
    private EntryBatch entries;
    private @Nullable Digest digest;

    /** @param entries one or more, all committed; as many are applied as there is time for */
    BlockingBatch(EntryBatch entries, Replica<?, R> replica, StateDigests<R> digests, NodeTime time) {
        this.entries = entries;
        this.replica = replica;
        this.digests = digests;
        this.time = time;
    }

    /** On the state thread; returns the last index. A batch ends where a digest is due, which looks at the state. */
    long apply() {
        long turnNanos = Tuning.of(time).valueOf(Limit.TURN_TIME);
        long begunAt = time.nanos();
        long index = entries.firstIndex() - 1;
        boolean isDigestDue;
        do {
            Applied<R> applied = replica.apply(entries, ++index);
            outcomes.add(applied);
            isDigestDue = digests.isDueAfter(entries, index, applied);
        } while (index < entries.lastIndex() && !isDigestDue && time.nanos() - begunAt < turnNanos);
        replica.endBatch();
        entries = entries.upTo(index);
        digest = isDigestDue ? digests.take() : null;
        return index;
    }

    /** On the loop; returns the entries that were applied. */
    EntryBatch publish(ObjLongConsumer<Applied<R>> output) {
        digests.keep(digest);
        long index = entries.firstIndex();
        for (Applied<R> outcome : outcomes) {
            output.accept(outcome, index++);
        }
        return entries;
    }
}
