package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.proposal.PendingEntries;
import io.github.reactiveraft.core.runtime.internal.proposal.ProposalQueue;
import io.github.reactiveraft.core.runtime.internal.proposal.TicketKey;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stands between the {@link ProposalQueue} and the core if the state machine has a {@link LeaderExecution}. It executes
 * one batch at a time (ADR 0058). If commits take long, it goes on before the last batch is applied, on an
 * {@link Overlay}. The state machine checks all writes when it installs them, and that is enough as long as a batch
 * builds only on entries that were appended where they were expected (ADR 0071). On the loop only.
 */
public final class ExecutionStage<R> implements ProposalQueue.Stage {

    private final GroupContext group;
    private final RaftLoop loop;
    private final Replica<?, R> replica;
    private final ProposalQueue<R> queue;
    private final LongSupplier writeBytes;
    private final BooleanSupplier isDiskSlow;
    private final DrainLoop drain = new DrainLoop();

    /** Taken from the queue, and not proposed yet. */
    private final Deque<ExecutionStep<R>> waiting = new ArrayDeque<>();

    private final Overlay overlay = new Overlay();
    private final BatchesInFlight inFlight;

    private long appliedTerm;

    /**
     * @param writeBytes how much the disk takes in one write
     * @param roundTrip how long a heartbeat to a majority takes, in nanoseconds
     */
    public ExecutionStage(
            GroupContext group,
            RaftLoop loop,
            Replica<?, R> replica,
            ProposalQueue<R> queue,
            LongSupplier writeBytes,
            BooleanSupplier isDiskSlow,
            LongSupplier roundTrip) {
        this.writeBytes = writeBytes;
        this.isDiskSlow = isDiskSlow;
        this.inFlight = new BatchesInFlight(group, overlay, roundTrip, this::wake);
        this.group = group;
        this.loop = loop;
        this.replica = replica;
        this.queue = queue;
        if (replica.execution().isPresent()) {
            queue.passThrough(this);
        }
    }

    /** Emits after each batch; fails if the state machine does. */
    public Flux<Boolean> batches() {
        return replica.execution().isEmpty()
                ? Flux.never()
                : drain.rounds(() -> inTask(this::next).flatMap(Function.identity()), this::hasWork);
    }

    /** Entries were applied, the last of which has this term. */
    public void applied(long term) {
        if (term != appliedTerm) {
            appliedTerm = term;
            wake();
        }
    }

    @Override
    public void wake() {
        if (hasWork()) {
            drain.wake();
        }
    }

    /** A new leader lacks the writes of earlier ones until it has applied the first entry of its own term. */
    private boolean hasWork() {
        boolean isReady =
                loop.view().role() != Role.LEADER || appliedTerm == loop.view().term();
        return isReady && !(waiting.isEmpty() && queue.isEmpty()) && inFlight.allowsNextBatch();
    }

    /** Null if there is nothing to execute. */
    private @Nullable Mono<Boolean> next() {
        if (!hasWork()) {
            return null;
        }
        if (waiting.isEmpty()) {
            queue.take(batchBytes()).forEach(pending -> ExecutionStep.addAll(pending, inFlight, waiting));
        }
        RaftView view = loop.view();
        if (view.role() != Role.LEADER
                || replica.commandVersion() < replica.execution().orElseThrow().commandVersion()) {
            proposeUnchanged();
            return null;
        }
        waiting.removeIf(ExecutionStep::hasRequestFailed);
        List<Proposal> requests = waiting.stream().map(ExecutionStep::asked).toList();
        if (requests.isEmpty()) {
            return null;
        }
        LeaderExecution.Batch draft = overlay.takeDraft();
        if (draft == null) {
            group.heap().holdAtMost(overlay.inFlightBytes());
        }
        ExecutionBatch.Plan plan = new ExecutionBatch.Plan(
                requests,
                overlay.repeats(requests),
                draft == null ? overlay.inFlight() : List.of(),
                view.term(),
                view.log().lastIndex(),
                Instant.ofEpochMilli(queue.logTime()),
                group.limits().windowBytes() - overlay.inFlightBytes());
        return execute(plan, draft);
    }

    /** On a slow disk no batch runs ahead, so each has to fill a write. */
    private long batchBytes() {
        long ofDisk = isDiskSlow.getAsBoolean() ? writeBytes.getAsLong() : 0;
        return Math.max(
                group.limits().batchBytes(), Math.min(ofDisk, group.limits().windowBytes()));
    }

    /** It stops after a switch of the command version, so that no command follows that in the log. */
    private void proposeUnchanged() {
        List<PendingEntries<R>> entries = new ArrayList<>();
        while (!waiting.isEmpty() && !inFlight.hasAwaitedEntries()) {
            ExecutionStep<R> step = waiting.remove();
            if (!step.hasRequestFailed()) {
                entries.add(step.as(step.asked(), step.asked().type() == EntryType.NOOP));
            }
        }
        if (inFlight.hasAwaitedEntries()) {
            overlay.drop();
        }
        queue.offer(entries, writeBytes.getAsLong());
    }

    /** @param kept the draft of the last batch; null to begin a new one */
    private Mono<Boolean> execute(ExecutionBatch.Plan plan, LeaderExecution.@Nullable Batch kept) {
        long begunAt = inFlight.onExecuting();
        AtomicReference<LeaderExecution.@Nullable Batch> draft = new AtomicReference<>(kept);
        return group.threads()
                .look(() -> {
                    LeaderExecution.Batch batch =
                            kept == null ? replica.execution().orElseThrow().begin() : kept;
                    draft.set(batch);
                    return new ExecutionBatch(group, replica, batch, plan);
                })
                .flatMap(ExecutionBatch::run)
                .flatMap(result -> inTask(() -> {
                    propose(plan, result, begunAt);
                    Optional.ofNullable(draft.getAndSet(null)).ifPresent(overlay::keep);
                    inFlight.onExecuted();
                    return true;
                }))
                .doFinally(
                        signal -> Optional.ofNullable(draft.getAndSet(null)).ifPresent(LeaderExecution.Batch::close));
    }

    private void propose(ExecutionBatch.Plan plan, ExecutionBatch.Result result, long begunAt) {
        List<PendingEntries<R>> entries = new ArrayList<>(result.executed().size());
        List<Overlay.Writes> writes = new ArrayList<>(result.executed().size());
        ExecutionStep<R> last = null;
        boolean mayRunAhead = result.mayRunAhead();
        // None are left if the node has stopped meanwhile.
        for (int i = 0; i < result.executed().size() && !waiting.isEmpty(); i++) {
            ExecutionStep<R> step = waiting.remove();
            ExecutionBatch.Executed executed = result.executed().get(i);
            if (executed.rejection() == null) {
                last = step;
                int byteCount = step.addTo(entries, executed);
                if (step.hasWrites()) {
                    long index = plan.lastIndex() + entries.size();
                    writes.add(new Overlay.Writes(executed.writes(), index, byteCount, TicketKey.of(step.asked())));
                }
                // It may switch the command version.
                mayRunAhead &= step.asked().type() != EntryType.NOOP;
            } else {
                step.reject(executed.rejection());
            }
        }
        if (last != null) {
            long byteCount =
                    writes.stream().mapToLong(Overlay.Writes::byteCount).sum();
            last.endBatch(inFlight.onProposed(begunAt, byteCount));
        }
        queue.offer(entries, writeBytes.getAsLong());
        boolean isInPlace = last == null
                || (last.lastIndex == plan.lastIndex() + entries.size()
                        && loop.view().term() == plan.term());
        if (mayRunAhead && isInPlace) {
            writes.forEach(overlay::add);
        } else {
            overlay.drop();
        }
        if (overlay.inFlightBytes() >= group.limits().windowBytes()) {
            // A large transaction must not stay on the heap a second time.
            overlay.drop();
        }
    }

    /** The core takes steps only within a task of the loop. */
    private <T> Mono<T> inTask(Supplier<@Nullable T> work) {
        return Mono.create(sink -> loop.execute(() -> sink.success(work.get())));
    }

    @Override
    public void close(RaftException cause) {
        overlay.drop();
        while (!waiting.isEmpty()) {
            waiting.remove().failRequest(cause);
        }
    }
}
