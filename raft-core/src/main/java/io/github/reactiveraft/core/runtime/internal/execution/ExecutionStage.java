package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.replicated.Applied;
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
import java.util.Iterator;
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
 * one batch at a time (ADR 0058). If commits take long, it goes on before the last batch is applied, as far as the
 * {@link DraftRules} allow (ADR 0071). A request may be spread over several batches, so each of its commands is handled
 * on its own. On the loop only.
 */
public final class ExecutionStage<R> implements ProposalQueue.Stage {

    /** So many urgent commands may pass the others at a time. Then an ordinary one is executed before any more pass. */
    private static final int MAX_PASSING_COUNT = 16;

    private final GroupContext group;
    private final RaftLoop loop;
    private final Replica<?, R> replica;
    private final ProposalQueue<R> queue;
    private final LongSupplier writeBytes;
    private final BooleanSupplier isDiskSlow;
    private final DrainLoop drain = new DrainLoop();
    private final DraftRules rules;
    private final RunAheadLimit limit;

    /** The commands that were taken from the queue, and not offered to the core yet. */
    private final Deque<Waiting<R>> waiting = new ArrayDeque<>();

    /** The draft of the last batch, for as long as the next one can continue it. Null while a batch runs. */
    private LeaderExecution.@Nullable Batch draft;

    private long appliedTerm;

    /** How many commands at the head of {@link #waiting} no urgent command may pass. */
    private int protectedCount;

    /** The entry at one position of a request. */
    private record Waiting<R>(PendingEntries<R> request, int position, Proposal asked) {}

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
        this.rules = new DraftRules(group.limits().windowBytes());
        this.limit = new RunAheadLimit(group, roundTrip);
        this.group = group;
        this.loop = loop;
        this.replica = replica;
        this.queue = queue;
        if (replica.execution().isPresent()) {
            queue.passThrough(this);
            RoomCheck.of(replica.execution().get()).limitResults(group.limits().entryBytes());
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

    /**
     * Whether a batch may begin. A new leader first applies an entry of its own term, because until then it may lack
     * the writes of earlier leaders.
     */
    private boolean hasWork() {
        boolean isReady =
                loop.view().role() != Role.LEADER || appliedTerm == loop.view().term();
        return isReady
                && !(waiting.isEmpty() && queue.isEmpty())
                && (rules.isIdle() || (rules.mayRunAhead() && limit.isDue(rules.inFlightBytes(), this::wake)));
    }

    /** Begins the next batch; returns null if there is nothing to execute. */
    private @Nullable Mono<Boolean> next() {
        if (!hasWork()) {
            return null;
        }
        boolean hasLeftOver = !waiting.isEmpty();
        if (!hasLeftOver) {
            queue.take(batchBytes()).forEach(request -> addTo(waiting, request));
        }
        if (loop.view().role() != Role.LEADER
                || replica.commandVersion() < replica.execution().orElseThrow().commandVersion()) {
            offerUnchanged();
            return null;
        }
        if (protectedCount == 0 && (hasLeftOver || !queue.isEmpty())) {
            letUrgentPass();
        }
        return waiting.isEmpty() ? null : execute();
    }

    /** Moves urgent commands to the front. No batch is running, so they pass only unexecuted commands (ADR 0086). */
    private void letUrgentPass() {
        Deque<Waiting<R>> urgent = new ArrayDeque<>();
        for (Iterator<Waiting<R>> all = waiting.iterator(); all.hasNext() && urgent.size() < MAX_PASSING_COUNT; ) {
            Waiting<R> next = all.next();
            if (queue.isUrgent(next.request())) {
                all.remove();
                urgent.add(next);
            }
        }
        queue.takeUrgent(MAX_PASSING_COUNT - urgent.size()).forEach(request -> addTo(urgent, request));
        protectedCount = urgent.isEmpty() ? 0 : urgent.size() + 1;
        urgent.descendingIterator().forEachRemaining(waiting::addFirst);
    }

    /** How many bytes a batch takes from the queue. On a slow disk no batch runs ahead, so each has to fill a write. */
    private long batchBytes() {
        long ofDisk = isDiskSlow.getAsBoolean() ? writeBytes.getAsLong() : 0;
        return Math.max(
                group.limits().batchBytes(), Math.min(ofDisk, group.limits().windowBytes()));
    }

    private void addTo(Deque<Waiting<R>> commands, PendingEntries<R> request) {
        List<Proposal> asked = new ArrayList<>(request.count());
        request.addTo(asked);
        for (int position = 0; position < asked.size(); position++) {
            commands.add(new Waiting<>(request, position, asked.get(position)));
        }
    }

    /**
     * Offers the waiting requests without executing them. Stops after a switch of the command version, so that no
     * unexecuted command follows the switch in the log.
     */
    private void offerUnchanged() {
        List<PendingEntries<R>> entries = new ArrayList<>();
        while (!waiting.isEmpty() && rules.isIdle()) {
            Waiting<R> next = waiting.remove();
            boolean isBarrier = next.asked().type() == EntryType.NOOP;
            if (isBarrier) {
                rules.onOfferingBarrier();
            }
            entries.add(new LastPart(next, next.asked(), isBarrier, false));
        }
        queue.offer(entries, writeBytes.getAsLong());
    }

    private Mono<Boolean> execute() {
        rules.onBatchBegun();
        releaseUnused();
        LeaderExecution.Batch kept = draft;
        draft = null;
        if (kept == null) {
            group.heap().holdAtMost(rules.inFlightBytes());
        }
        ExecutionBatch.Plan plan = plan(kept == null ? rules.inFlight() : List.of());
        long begunAt = limit.onBatchBegun();
        AtomicReference<LeaderExecution.@Nullable Batch> inUse = new AtomicReference<>(kept);
        return group.threads()
                .look(() -> {
                    LeaderExecution.Batch batch =
                            kept == null ? replica.execution().orElseThrow().begin() : kept;
                    inUse.set(batch);
                    return new ExecutionBatch(group, replica, batch, plan);
                })
                .flatMap(ExecutionBatch::run)
                .flatMap(result -> inTask(() -> {
                    offer(plan, result, begunAt);
                    draft = inUse.getAndSet(null);
                    releaseUnused();
                    return true;
                }))
                .doFinally(
                        signal -> Optional.ofNullable(inUse.getAndSet(null)).ifPresent(LeaderExecution.Batch::close));
    }

    private ExecutionBatch.Plan plan(List<DraftRules.Writes> assumed) {
        List<Proposal> requests = waiting.stream().map(Waiting::asked).toList();
        return new ExecutionBatch.Plan(
                requests,
                rules.repeats(requests),
                assumed,
                loop.view().term(),
                loop.view().log().lastIndex(),
                Instant.ofEpochMilli(queue.logTime()),
                group.limits().windowBytes() - rules.inFlightBytes());
    }

    private void offer(ExecutionBatch.Plan plan, ExecutionBatch.Result result, long begunAt) {
        List<PendingEntries<R>> entries = new ArrayList<>(result.executed().size());
        List<DraftRules.Writes> writes = new ArrayList<>(result.executed().size());
        long bytesInFlight = rules.inFlightBytes();
        LastPart last = null;
        // No command is waiting any more if the node has stopped meanwhile.
        for (int i = 0; i < result.executed().size() && !waiting.isEmpty(); i++) {
            Waiting<R> next = waiting.remove();
            protectedCount = Math.max(0, protectedCount - 1);
            ExecutionBatch.Executed executed = result.executed().get(i);
            if (executed.rejection() != null) {
                next.request().failed(next.position(), executed.rejection());
                continue;
            }
            last = addParts(next, executed, entries);
            if (last.hasWrites) {
                long index = plan.lastIndex() + entries.size();
                writes.add(new DraftRules.Writes(
                        executed.writes(), index, executed.byteCount(), TicketKey.of(next.asked())));
                bytesInFlight += executed.byteCount();
            }
        }
        if (last != null) {
            last.endedBatch = limit.onProposed(begunAt, bytesInFlight);
        }
        queue.offer(entries, writeBytes.getAsLong());
        rules.onBatchEnded(
                new DraftRules.LogEnd(plan.term(), plan.lastIndex() + entries.size()),
                new DraftRules.LogEnd(loop.view().term(), loop.view().log().lastIndex()),
                result.mayRunAhead(),
                writes);
    }

    private LastPart addParts(Waiting<R> next, ExecutionBatch.Executed executed, List<PendingEntries<R>> entries) {
        List<Proposal> parts = executed.entries();
        for (int i = 0; i < parts.size() - 1; i++) {
            entries.add(new OfferedEntry<>(parts.get(i)));
        }
        if (next.asked().type() == EntryType.NOOP) {
            rules.onOfferingBarrier();
        } else {
            rules.onOffering();
        }
        LastPart last = new LastPart(
                next, parts.get(parts.size() - 1), true, !executed.writes().isEmpty());
        entries.add(last);
        return last;
    }

    /** Closes the draft, and gives its memory back, as soon as the rules have no use for it. */
    private void releaseUnused() {
        if (draft != null && !rules.hasDraft()) {
            draft.close();
            draft = null;
        }
        if (rules.isIdle()) {
            group.heap().release();
        }
    }

    /** Runs the work in a task of the loop, because the core takes steps only within such a task. */
    private <T> Mono<T> inTask(Supplier<@Nullable T> work) {
        return Mono.create(sink -> loop.execute(() -> sink.success(work.get())));
    }

    @Override
    public void close(RaftException cause) {
        for (Waiting<R> next = waiting.poll(); next != null; next = waiting.poll()) {
            next.request().failed(next.position(), cause);
        }
    }

    /** The last entry that is logged for a command. It passes its outcome on to the rules and to that command. */
    private final class LastPart extends OfferedEntry<R> {

        private final Waiting<R> command;
        private final boolean isAwaited;
        private final boolean hasWrites;

        /** The batch that this entry ends; null unless it is the last entry of its batch. */
        private RunAheadLimit.@Nullable Proposed endedBatch;

        LastPart(Waiting<R> command, Proposal entry, boolean isAwaited, boolean hasWrites) {
            super(entry);
            this.command = command;
            this.isAwaited = isAwaited;
            this.hasWrites = hasWrites;
        }

        @Override
        public void applied(int position, long index, Applied<R> applied) {
            if (endedBatch != null) {
                limit.onApplied(endedBatch);
            }
            if (isAwaited) {
                rules.onApplied(index, hasWrites && applied.kind() != Applied.Kind.EXECUTED);
            }
            command.request().applied(command.position(), index, applied);
            onAnswered();
        }

        @Override
        public void failed(int position, RaftException cause) {
            if (endedBatch != null) {
                limit.onFailed();
            }
            if (isAwaited) {
                rules.onFailed();
            }
            command.request().failed(command.position(), cause);
            onAnswered();
        }

        private void onAnswered() {
            if (isAwaited) {
                releaseUnused();
                if (endedBatch != null || rules.isIdle()) {
                    wake();
                }
            }
        }
    }
}
