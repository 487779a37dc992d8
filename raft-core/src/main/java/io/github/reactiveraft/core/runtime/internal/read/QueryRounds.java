package io.github.reactiveraft.core.runtime.internal.read;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.core.runtime.internal.execution.WatchedRun;
import io.github.reactiveraft.core.runtime.internal.group.Backlog;
import io.github.reactiveraft.core.runtime.internal.group.BlockingThreads;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Answers reads off the loop, in rounds, one at a time. A round takes its turn between two batches of commands. For a
 * {@link LeaderExecution}, it begins a batch there, whose queries run on a handlers' thread. For any other state
 * machine that blocks, it runs its queries there, or opens a view, with which it goes on to the query thread. On the
 * loop only, except where a method says otherwise.
 */
final class QueryRounds<Q, R> {

    private static final Logger LOG = LoggerFactory.getLogger(QueryRounds.class);
    private static final int LEADER_ATTEMPTS = 3;

    private final GroupContext group;
    private final int roundCount;
    private final long turnNanos;
    private final @Nullable BlockingThreads blocking;
    private final StateMachine<?, Q, R> machine;
    private final @Nullable LeaderExecution execution;

    /** Shows a stall by the reads that wait. Null for a {@link LeaderExecution}, whose queries have a time limit. */
    private final @Nullable Backlog backlog;

    private final Supplier<RaftStatus> statuses;
    private final AppliedIndexWaiters waiters;
    private final DrainLoop drain = new DrainLoop();

    /** Those of the present round come first. Bounded by the admission of reads. */
    private final Deque<PendingRead.Query<?, ?>> waiting = new ArrayDeque<>();

    private long addedCount;

    /** The read whose query runs now; written on any thread. */
    private volatile @Nullable PendingRead evaluated;

    /** What the round on this thread reads. A round that was abandoned may still run beside the present one. */
    @SuppressWarnings("ThreadLocalUsage") // Each round removes its value.
    private final ThreadLocal<Function<Q, R>> source = new ThreadLocal<>();

    private QueryRounds(GroupContext group, StateMachine<?, Q, R> machine, Supplier<RaftStatus> statuses) {
        this.group = group;
        this.roundCount = group.tuning().intOf(Limit.READS_PER_ROUND);
        this.turnNanos = group.tuning().valueOf(Limit.TURN_TIME);
        this.blocking = group.threads() instanceof BlockingThreads threads ? threads : null;
        this.machine = machine;
        this.statuses = statuses;
        this.execution = machine.leaderExecution().orElse(null);
        this.backlog = blocking == null || execution != null ? null : blocking.reads();
        this.waiters = new AppliedIndexWaiters(group, this::reached);
    }

    /** Null if the queries of this state machine run on the loop. */
    static <Q, R> @Nullable QueryRounds<Q, R> of(
            GroupContext group, StateMachine<?, Q, R> machine, Supplier<RaftStatus> statuses) {
        boolean blocks = group.threads() instanceof BlockingThreads && machine instanceof BlockingStateMachine;
        return blocks || machine.leaderExecution().isPresent() ? new QueryRounds<>(group, machine, statuses) : null;
    }

    /** Hands its reads on to these rounds. */
    AppliedIndexWaiters waiters() {
        return waiters;
    }

    /** The state for a {@link PendingRead.Query}, which calls it within a round. */
    R query(Q query) {
        try {
            return source.get().apply(query);
        } catch (RuntimeException thrown) {
            group.files().inspect(thrown);
            throw thrown;
        }
    }

    private void reached(PendingRead read, long index) {
        if (read instanceof PendingRead.Query<?, ?> query) {
            waiting.add(query);
            addedCount++;
            if (backlog != null) {
                backlog.added(addedCount);
            }
            drain.wake();
        } else {
            read.answer(index);
        }
    }

    /** Never ends; its elements mean nothing. */
    Flux<?> run() {
        return drain.rounds(() -> Mono.defer(this::round).subscribeOn(group.loop()), () -> !waiting.isEmpty());
    }

    private Mono<List<Runnable>> round() {
        while (!waiters.isReadable() && !waiting.isEmpty()) {
            // A snapshot is about to replace the state, with one that is later than any of them needs.
            waiters.await(0, take());
        }
        if (waiting.isEmpty()) {
            return Mono.empty();
        }
        List<PendingRead.Query<?, ?>> reads = waiting.stream().limit(roundCount).toList();
        Mono<List<Runnable>> round = execution == null
                ? blockingRound(Objects.requireNonNull(blocking), reads)
                : watchedRound(execution, reads);
        return blocking == null ? round : round.takeUntilOther(passOnWhileStalled());
    }

    /**
     * Lets the leader answer the waiting reads once the state machine of a follower has stalled. If a query is the
     * cause, those that wait may be as slow, and would stall the leader too. A local read asks for this very state. The
     * reads keep their places, because the round may still get to them. Never signals.
     */
    private Mono<Void> passOnWhileStalled() {
        return Mono.delay(group.timing().electionTimeoutMax(), group.loop())
                .repeat()
                .doOnNext(due -> endWaitOfBegunReads())
                .filter(due -> evaluated == null
                        && group.isMachineStalled()
                        && statuses.get().role() != Role.LEADER)
                .flatMapIterable(due -> List.copyOf(waiting))
                .filter(read -> read.remote() != null)
                .distinct(PendingRead::sink)
                .flatMap(read -> answerElsewhere(read), Integer.MAX_VALUE)
                .then();
    }

    /** A query that runs may take as long as it likes. */
    private void endWaitOfBegunReads() {
        PendingRead running = evaluated;
        if (running != null && backlog != null) {
            backlog.done(addedCount
                    - waiting.size()
                    + List.<PendingRead>copyOf(waiting).indexOf(running)
                    + 1);
        }
    }

    /** It fails the read only if no leader can be reached for longer than an election takes. */
    private <T, A> Mono<A> answerElsewhere(PendingRead.Query<T, A> read) {
        return Mono.defer(() -> Mono.justOrEmpty(statuses.get().leader()))
                .switchIfEmpty(Mono.error(() -> new RaftException.Unavailable(group.self()
                        + " knows no leader, and its state machine has stalled: read from another member")))
                .filter(leader -> !leader.equals(group.self()))
                .flatMap(leader -> Objects.requireNonNull(read.remote()).apply(leader, read.query()))
                .retryWhen(Retry.fixedDelay(LEADER_ATTEMPTS, group.timing().electionTimeoutMax())
                        .scheduler(group.loop())
                        .filter(ClientReads::isTemporary)
                        .onRetryExhaustedThrow((spec, last) -> last.failure()))
                .doOnNext(read.sink()::success)
                .doOnError(read.sink()::error)
                .onErrorComplete();
    }

    /** If a query is overdue, no read is answered, and the next round fails that query without running it. */
    private Mono<List<Runnable>> watchedRound(LeaderExecution handlers, List<PendingRead.Query<?, ?>> reads) {
        LongFunction<Mono<List<Runnable>>> begin = index -> {
            LeaderExecution.Batch batch = handlers.begin();
            return WatchedRun.of(group, batch, () -> evaluate(reads, index, query -> ask(batch, query)));
        };
        long restoringIndex = waiters.restoringIndex();
        return (blocking == null
                        ? begin.apply(waiters.lastApplied())
                        : blocking.read(begin).flatMap(rest -> rest))
                .defaultIfEmpty(List.of())
                .publishOn(group.loop())
                // A snapshot does not wait for these queries, so it may have taken their rows away.
                .filter(ends -> waiters.restoringIndex() == restoringIndex && !waiting.isEmpty())
                .doOnNext(this::end);
    }

    private R ask(LeaderExecution.Batch batch, Q query) {
        return machine.resultCodec()
                .decode(batch.query(ByteBuffer.wrap(machine.queryCodec().encode(query))));
    }

    private Mono<List<Runnable>> blockingRound(BlockingThreads threads, List<PendingRead.Query<?, ?>> reads) {
        return threads.read(index -> begin(threads, reads, index))
                .flatMap(rest -> rest)
                // Hides a cancellation from the round, which has to close its view.
                .cache()
                .publishOn(group.loop())
                .doOnNext(this::end);
    }

    /** On the state thread. */
    private Mono<List<Runnable>> begin(BlockingThreads threads, List<PendingRead.Query<?, ?>> reads, long index) {
        Optional<QueryView<Q, R>> opened;
        try {
            opened = Objects.requireNonNull(((BlockingStateMachine<?, Q, R>) machine).openView(), "it returned null");
        } catch (Throwable thrown) {
            return Mono.just(evaluate(reads, index, query -> {
                throw new IllegalStateException("The state machine could not open a view: " + thrown, thrown);
            }));
        }
        if (opened.isEmpty()) {
            return Mono.just(evaluate(reads, index, machine::query));
        }
        QueryView<Q, R> view = opened.get();
        return threads.onQueryThread(() -> {
            List<Runnable> ends = evaluate(reads, index, view::query);
            close(view);
            return ends;
        });
    }

    /** Runs as many of the queries as there is time for, and returns what ends each of these reads. */
    private List<Runnable> evaluate(List<PendingRead.Query<?, ?>> reads, long index, Function<Q, R> state) {
        source.set(state);
        long begunAt = group.time().nanos();
        List<Runnable> ends = new ArrayList<>();
        do {
            PendingRead.Query<?, ?> read = reads.get(ends.size());
            evaluated = read;
            ends.add(read.evaluate(index));
        } while (ends.size() < reads.size() && group.time().nanos() - begunAt < turnNanos);
        evaluated = null;
        source.remove();
        return ends;
    }

    private void close(QueryView<Q, R> view) {
        try {
            view.close();
        } catch (Throwable thrown) {
            LOG.warn("node={} could not close a view of its state", group.logName(), thrown);
        }
    }

    private void end(List<Runnable> ends) {
        for (Runnable end : ends) {
            take();
            end.run();
        }
    }

    private PendingRead take() {
        PendingRead read = waiting.remove();
        if (backlog != null) {
            backlog.done(addedCount - waiting.size());
        }
        return read;
    }

    /** Fails all reads that have their index; the rounds are cancelled in the same task. */
    void close(RaftException cause) {
        while (!waiting.isEmpty()) {
            take().failed(cause);
        }
    }
}
