package io.github.reactiveraft.core.runtime.internal.client;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.core.runtime.internal.group.BlockingThreads;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Answers the reads of a state machine that blocks, in rounds, one at a time. A round takes its turn between two
 * batches of commands: it runs its queries there, or opens a view, with which it goes on to the query thread. On the
 * loop only, except where a method says otherwise.
 */
final class BlockingQueries<Q, R> {

    private static final Logger LOG = LoggerFactory.getLogger(BlockingQueries.class);
    private static final int ROUND_COUNT = 1_024;

    private final GroupContext group;
    private final BlockingThreads threads;
    private final BlockingStateMachine<?, Q, R> machine;
    private final AppliedIndexWaiters waiters;
    private final DrainLoop drain = new DrainLoop();

    /** Those of the present round come first. Bounded by the admission of reads. */
    private final Deque<PendingRead.Query<?, ?>> waiting = new ArrayDeque<>();

    private long addedCount;

    /** What the present round reads; on the thread of that round only. */
    private Function<Q, R> source;

    BlockingQueries(GroupContext group, BlockingThreads threads, BlockingStateMachine<?, Q, R> machine) {
        this.group = group;
        this.threads = threads;
        this.machine = machine;
        this.source = machine::query;
        this.waiters = new AppliedIndexWaiters(group, this::reached);
    }

    /** Hands its reads on to these rounds. */
    AppliedIndexWaiters waiters() {
        return waiters;
    }

    /** The state for a {@link PendingRead.Query}, which calls it within a round. */
    R query(Q query) {
        try {
            return source.apply(query);
        } catch (RuntimeException thrown) {
            group.files().inspect(thrown);
            throw thrown;
        }
    }

    private void reached(PendingRead read, long index) {
        if (read instanceof PendingRead.Query<?, ?> query) {
            waiting.add(query);
            threads.reads().added(++addedCount);
            drain.wake();
        } else {
            read.answer(index);
        }
    }

    /** Never ends; its elements mean nothing. */
    Flux<?> rounds() {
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
        List<PendingRead.Query<?, ?>> reads =
                waiting.stream().limit(ROUND_COUNT).toList();
        return threads.read(index -> begin(reads, index))
                .flatMap(rest -> rest)
                // Hides a cancellation from the round, which has to close its view.
                .cache()
                .publishOn(group.loop())
                .doOnNext(this::end);
    }

    /** On the state thread. */
    private Mono<List<Runnable>> begin(List<PendingRead.Query<?, ?>> reads, long index) {
        Optional<QueryView<Q, R>> opened;
        try {
            opened = Objects.requireNonNull(machine.openView(), "it returned null");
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
        source = state;
        long begunAt = group.time().nanos();
        List<Runnable> ends = new ArrayList<>();
        do {
            ends.add(reads.get(ends.size()).evaluate(index));
        } while (ends.size() < reads.size() && group.time().nanos() - begunAt < BlockingThreads.TURN_NANOS);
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
        threads.reads().done(addedCount - waiting.size());
        return read;
    }

    /** Fails all reads that have their index; the rounds are cancelled in the same task. */
    void close(RaftException cause) {
        while (!waiting.isEmpty()) {
            take().failed(cause);
        }
    }
}
