package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.replicated.CommandParts;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.proposal.TicketKey;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * One batch of a {@link LeaderExecution}: turns requested entries into those for the log. It is made on the state
 * machine's thread, and run on a handlers' thread.
 */
final class ExecutionBatch implements LeaderExecution.Context, Tuning {

    private final GroupContext group;
    private final Tuning tuning;
    private final Plan plan;
    private final boolean[] isSkipped;
    private final LeaderExecution.Batch batch;
    private volatile boolean isClosed;
    private long index;
    private long begunAt;
    private boolean isEnded;

    /**
     * What a leader is about to execute, and where its log ends.
     *
     * @param repeats which requests repeat a command whose entry is not applied yet
     * @param assumed the writes in flight that the draft does not have yet
     * @param maxBytes the batch ends when its entries have this size
     */
    record Plan(
            List<Proposal> requests,
            BitSet repeats,
            List<DraftRules.Writes> assumed,
            long term,
            long lastIndex,
            Instant timestamp,
            long maxBytes) {}

    /**
     * What is logged for a request: its entries, or none if it is rejected.
     *
     * @param writes what the entries hold; empty unless it is a command that was executed
     */
    record Executed(List<Proposal> entries, List<ByteBuffer> writes, RaftException.@Nullable Rejected rejection) {

        int byteCount() {
            int byteCount = 0;
            for (Proposal entry : entries) {
                byteCount += entry.entryBytes();
            }
            return byteCount;
        }
    }

    /** The outcome of a batch. {@code executed} has one element for each request, up to where the batch has ended. */
    record Result(List<Executed> executed, boolean mayRunAhead) {
        static final Result NOTHING = new Result(List.of(), false);
    }

    /** @param batch the draft; the caller closes it */
    ExecutionBatch(GroupContext group, Replica<?, ?> replica, LeaderExecution.Batch batch, Plan plan) {
        this.group = group;
        this.tuning = group.tuning();
        this.plan = plan;
        this.isSkipped = skipped(replica, plan);
        this.batch = batch;
    }

    /**
     * Marks the requests that repeat a command, and so are not executed. Replicas would not install their writes, and
     * so neither those of any later command.
     */
    private static boolean[] skipped(Replica<?, ?> replica, Plan plan) {
        boolean[] skipped = new boolean[plan.requests().size()];
        Set<TicketKey> seen = new LinkedHashSet<>();
        for (int i = 0; i < skipped.length; i++) {
            Proposal request = plan.requests().get(i);
            skipped[i] = request.session() != 0
                    && (plan.repeats().get(i) || !replica.wouldExecute(request) || !seen.add(TicketKey.of(request)));
        }
        return skipped;
    }

    /** Signals on any thread. Nothing is executed if a handler was overdue, or if the draft could not be made. */
    Mono<Result> run() {
        return WatchedRun.keepingOpen(group, batch, this::assumeAndExecute)
                .defaultIfEmpty(Result.NOTHING)
                .doFinally(signal -> isClosed = true);
    }

    private Result assumeAndExecute() {
        for (DraftRules.Writes writes : plan.assumed()) {
            if (!batch.assume(writes.parts(), plan.term(), writes.index())) {
                return Result.NOTHING;
            }
        }
        List<Executed> executed = executeAll();
        return new Result(executed, batch.mayRunAhead());
    }

    private List<Executed> executeAll() {
        List<Executed> logged = new ArrayList<>(isSkipped.length);
        begunAt = group.time().nanos();
        index = plan.lastIndex() + 1;
        long byteCount = 0;
        do {
            Executed executed = execute(logged.size());
            logged.add(executed);
            index += executed.entries().size();
            byteCount += executed.byteCount();
        } while (logged.size() < isSkipped.length && byteCount < plan.maxBytes() && !isTimeUp());
        return logged;
    }

    private Executed execute(int position) {
        Proposal request = plan.requests().get(position);
        if (request.type() != EntryType.COMMAND) {
            return new Executed(List.of(request), List.of(), null);
        }
        try {
            List<ByteBuffer> writes = isSkipped[position]
                    ? List.of(batch.skip())
                    : batch.executeInParts(request.payload().buffer(), this);
            return new Executed(
                    CommandParts.of(request, writes, partBytes()), isSkipped[position] ? List.of() : writes, null);
        } catch (RaftException.Rejected rejection) {
            return new Executed(List.of(), List.of(), rejection);
        }
    }

    private int partBytes() {
        return Math.min(intOf(Limit.WRITES_PART_BYTES), group.limits().entryBytes());
    }

    @Override
    public long valueOf(Limit limit) {
        return tuning.valueOf(limit);
    }

    @Override
    public long term() {
        return plan.term();
    }

    @Override
    public Instant timestamp() {
        return plan.timestamp();
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long applyIndex(int byteCount) {
        return index + CommandParts.countBeforeLast(byteCount, partBytes());
    }

    @Override
    public void endBatch() {
        isEnded = true;
    }

    @Override
    public boolean isTimeUp() {
        return isClosed || isEnded || group.time().nanos() - begunAt >= valueOf(Limit.TURN_TIME);
    }
}
