package io.github.reactiveraft.core.runtime.internal.monitor;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.NodeMetrics.Backlog;
import io.github.reactiveraft.api.NodeMetrics.Listener;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.TraceContext;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.client.RequestObserver;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.Stopwatch;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Measures a node for its listeners, by the batch, and does nothing without one. Schedules no task, so a simulated run
 * is the same with listeners. For any thread.
 */
public final class NodeMeters implements StepObserver, RequestObserver {

    private static final Logger LOG = LoggerFactory.getLogger(NodeMeters.class);

    private final NodeId self;
    private final NodeTime time;
    private final FailingTasks failing;
    private final StepObserver next;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isTimingRead = new AtomicBoolean();

    /** Bounded by the admission of commands; changed on the loop only. */
    private final Queue<Batch> uncommitted = new ConcurrentLinkedQueue<>();

    private record Batch(long lastIndex, int count, int bytes, long appendedAt) {}

    /** @param next sees every step, too */
    public NodeMeters(GroupContext group, StepObserver next) {
        this.self = group.self();
        this.time = group.time();
        this.failing = group.failing();
        this.next = next;
    }

    void add(Listener listener) {
        listeners.add(listener);
    }

    void remove(Listener listener) {
        listeners.remove(listener);
    }

    @Override
    public void onStep(Event event, List<Effect> effects, RaftView view) {
        if (!listeners.isEmpty() || !uncommitted.isEmpty()) {
            effects.forEach(effect -> note(event, effect));
            if (event instanceof Event.SnapshotStaged) {
                tell(Listener::snapshotReceived);
            }
        }
        next.onStep(event, effects, view);
    }

    private void note(Event event, Effect effect) {
        if (effect instanceof Effect.Persist write && event instanceof Event.Proposed && !listeners.isEmpty()) {
            EntryBatch entries = write.entries();
            uncommitted.add(new Batch(entries.lastIndex(), entries.count(), entries.byteCount(), time.nanos()));
        } else if (effect instanceof Effect.Commit commit) {
            while (!uncommitted.isEmpty() && uncommitted.element().lastIndex() <= commit.index()) {
                tellTime(Listener::appended, uncommitted.remove().appendedAt());
            }
        } else if (effect instanceof Effect.EnterRole entered) {
            uncommitted.clear();
            if (entered.role() == Role.CANDIDATE) {
                tell(Listener::electionStarted);
            }
        }
    }

    int failingTaskCount() {
        return failing.problems().size();
    }

    Backlog uncommitted() {
        List<Batch> batches = List.copyOf(uncommitted);
        return new Backlog(
                batches.stream().mapToLong(Batch::count).sum(),
                batches.stream().mapToLong(Batch::bytes).sum());
    }

    /** Tells its times to this method of the listeners. */
    public Stopwatch stopwatch(ObjLongConsumer<Listener> method) {
        return new Stopwatch() {
            @Override
            public void record(long nanos) {
                tell(listener -> method.accept(listener, nanos));
            }

            @Override
            public <T> T time(Supplier<T> work) {
                if (listeners.isEmpty()) {
                    return work.get();
                }
                long begunAt = time.nanos();
                T result = work.get();
                tellTime(method, begunAt);
                return result;
            }
        };
    }

    /** Times a read, unless another one is being timed. */
    public <T> Mono<T> read(Mono<T> read) {
        return listeners.isEmpty() || isTimingRead.get() ? read : Mono.defer(() -> timed(read));
    }

    private <T> Mono<T> timed(Mono<T> read) {
        if (!isTimingRead.compareAndSet(false, true)) {
            return read;
        }
        long begunAt = time.nanos();
        return read.doOnNext(answer -> tellTime(Listener::read, begunAt)).doFinally(end -> isTimingRead.set(false));
    }

    @Override
    public <T> Mono<T> proposal(Mono<T> proposal) {
        return listeners.isEmpty()
                ? proposal
                : Mono.deferContextual(context -> context.hasKey(TraceContext.class)
                        ? traced(context.get(TraceContext.class), proposal)
                        : proposal);
    }

    private <T> Mono<T> traced(TraceContext trace, Mono<T> proposal) {
        Sinks.Empty<Void> outcome = Sinks.empty();
        tell(listener -> listener.proposed(trace, UserCodeGuard.around(outcome.asMono())));
        // Only the first signal counts.
        return proposal.doOnSuccess(result -> outcome.tryEmitEmpty())
                .doOnError(outcome::tryEmitError)
                .doOnCancel(outcome::tryEmitEmpty);
    }

    /** This answers a request for a chunk of a snapshot. */
    public void fetchAnswered(RaftResponse response) {
        if (response instanceof RaftResponse.SnapshotPiece chunk) {
            tell(listener -> listener.snapshotSent(chunk.bytes().length()));
        }
    }

    @Override
    public void refused(RaftException reason) {
        tell(listener -> listener.refused(reason));
    }

    private void tellTime(ObjLongConsumer<Listener> method, long begunAt) {
        long nanos = time.nanos() - begunAt;
        tell(listener -> method.accept(listener, nanos));
    }

    private void tell(Consumer<Listener> call) {
        for (Listener listener : listeners) {
            try {
                call.accept(listener);
            } catch (Throwable thrown) {
                remove(listener);
                LOG.error("node={} calls a listener for metrics no more, because it has thrown", self, thrown);
            }
        }
    }
}
