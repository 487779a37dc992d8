package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.replicated.Applied;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.MonoSink;

/** The commands of a client's batch. They are admitted, queued and answered together, but each has its own outcome. */
final class PendingBatch<R> extends PendingEntries<R> {

    private final List<Proposal> proposals;
    private final @Nullable BatchOutcome[] outcomes;
    private final Function<R, Bytes> encoder;
    private final MonoSink<List<BatchOutcome>> sink;
    private final Runnable end;
    /** The index in {@link #outcomes} of each proposal. */
    private final int[] slots;

    private int answeredCount;

    /**
     * @param proposals one or more
     * @param outcomes of all items: null for those that are proposed, and the refusals of the others
     * @param encoder throws a {@link RaftException} if a result cannot be sent
     * @param end called once, when nothing of the batch waits any more, even if its subscriber has left
     */
    PendingBatch(
            List<Proposal> proposals,
            @Nullable BatchOutcome[] outcomes,
            Function<R, Bytes> encoder,
            MonoSink<List<BatchOutcome>> sink,
            Runnable end) {
        this.proposals = proposals;
        this.outcomes = outcomes;
        this.slots = new int[proposals.size()];
        for (int slot = 0, position = 0; slot < outcomes.length; slot++) {
            if (outcomes[slot] == null) {
                slots[position++] = slot;
            }
        }
        this.encoder = encoder;
        this.sink = sink;
        this.end = end;
        this.isRepeatable = true;
        sink.onCancel(this);
    }

    @Override
    public int count() {
        return proposals.size();
    }

    @Override
    public int byteCount() {
        int bytes = 0;
        for (Proposal proposal : proposals) {
            bytes += proposal.entryBytes();
        }
        return bytes;
    }

    @Override
    public void addTo(List<Proposal> all) {
        all.addAll(proposals);
    }

    @Override
    public boolean taken() {
        boolean isTaken = !isDisposed();
        if (!isTaken) {
            end.run();
        }
        return isTaken;
    }

    @Override
    public void applied(int position, long index, Applied<R> applied) {
        BatchOutcome outcome;
        try {
            outcome = new BatchOutcome.Done(encoder.apply(EntryOutcomes.result(applied)));
        } catch (RaftException withoutResult) {
            outcome = new BatchOutcome.Failed(withoutResult);
        }
        answer(position, outcome);
    }

    @Override
    public void failed(int position, RaftException cause) {
        answer(position, new BatchOutcome.Failed(cause));
    }

    private void answer(int position, BatchOutcome outcome) {
        outcomes[slots[position]] = outcome;
        if (++answeredCount == proposals.size()) {
            end.run();
            sink.success(List.of(outcomes));
        }
    }

    /** Completes without outcomes. Nothing was done, and the caller has to submit the commands one by one. */
    void split() {
        end.run();
        sink.success();
    }
}
