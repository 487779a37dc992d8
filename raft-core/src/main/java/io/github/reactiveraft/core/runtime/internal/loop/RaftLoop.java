package io.github.reactiveraft.core.runtime.internal.loop;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftCore;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.util.concurrent.Queues;

/**
 * The event loop of a node: any thread may queue tasks, and one thread runs them in order. A task may step the core.
 * Tasks that the effects cause are queued, never nested.
 *
 * <p>The queue has no limit of its own: every source is limited where it enters (admitted proposals, waiting inbound
 * requests, the replication windows, one timer and one write in progress).
 */
public final class RaftLoop {

    private static final Logger LOG = LoggerFactory.getLogger(RaftLoop.class);

    private final RaftCore core;
    private final Scheduler scheduler;
    private final int burst;
    private final StepObserver observer;
    private final Supplier<Effect.Handler> effects;
    private final Consumer<Throwable> failure;
    private final Queue<Runnable> mailbox =
            Queues.<Runnable>unboundedMultiproducer().get();
    private final AtomicInteger workInProgress = new AtomicInteger();
    private final Disposable.Composite subscriptions = Disposables.composite();
    private final Sinks.Many<RaftView> changes = Sinks.many().multicast().directBestEffort();
    private final Sinks.Many<RaftView> milestones = Sinks.many().multicast().directBestEffort();
    private volatile RaftView view;
    private RaftView publishedView;

    private volatile boolean isClosed;
    private boolean isStepping;
    private boolean isMilestoneDue;

    /**
     * @param effects carries out the effects; asked at each step, because it needs this loop to be built
     * @param failure stops the node
     */
    public RaftLoop(
            RaftCore core,
            Scheduler scheduler,
            StepObserver observer,
            Supplier<Effect.Handler> effects,
            Consumer<Throwable> failure) {
        this.effects = effects;
        this.failure = failure;
        this.core = core;
        this.scheduler = scheduler;
        this.burst = Tuning.of(scheduler).intOf(Limit.LOOP_BURST);
        this.observer = observer;
        this.view = core.view();
        this.publishedView = view;
    }

    /** The limits that come with the loop's scheduler. */
    public Tuning tuning() {
        return Tuning.of(scheduler);
    }

    /** The core's view after the latest step; from any thread. */
    public RaftView view() {
        return view;
    }

    /**
     * The current view, then the latest one after each burst of tasks, if it has changed. Subscribe on the loop, where
     * it signals; a slow subscriber misses views.
     */
    public Flux<RaftView> views() {
        return Flux.defer(() -> changes.asFlux().startWith(view)).onBackpressureLatest();
    }

    /**
     * Like {@link #views}, but only when role, leader, members or binding change, or the latest membership is
     * committed. Ordinary commands and reads cost its subscribers nothing.
     */
    public Flux<RaftView> milestones() {
        return Flux.defer(() -> milestones.asFlux().startWith(view)).onBackpressureLatest();
    }

    /** Queues a task; from any thread. */
    public void execute(Runnable task) {
        mailbox.add(task);
        if (workInProgress.getAndIncrement() == 0) {
            scheduleDrain();
        }
    }

    /**
     * Does work in a task of its own, on subscription from any thread. Empty if it returns null. Fails with the
     * {@link RaftException} that it throws, or as unavailable once the node has stopped.
     */
    public <T> Mono<T> call(Supplier<@Nullable T> work) {
        return Mono.create(sink -> execute(() -> {
            try {
                if (isClosed) {
                    throw new RaftException.Unavailable(view.self() + " is stopping");
                }
                sink.success(work.get());
            } catch (RaftException refused) {
                sink.error(refused);
            }
        }));
    }

    /** Queues an event; from any thread. */
    public void emit(Event event) {
        execute(() -> step(event));
    }

    /** Takes one step now; only inside a task. */
    public void step(Event event) {
        Effect.Handler handler = effects.get();
        if (isStepping) {
            throw new IllegalStateException("No step can be taken inside a step: " + event);
        }
        isStepping = true;
        try {
            RaftView before = view;
            List<Effect> caused = core.step(event);
            view = core.view();
            isMilestoneDue |= isMilestone(before, view);
            observer.onStep(event, caused, view);
            for (Effect effect : caused) {
                effect.dispatch(handler);
            }
        } finally {
            isStepping = false;
        }
    }

    /** Subscribes for as long as the node runs; an error stops the node. */
    public <T> void follow(Publisher<T> flow, Consumer<? super T> consumer) {
        subscriptions.add(Flux.from(flow).subscribe(consumer, this::fail));
    }

    /**
     * Subscribes, on the caller's thread, to work that belongs to no single caller and ends by itself when the node
     * stops. An error stops the node.
     */
    public Disposable start(Mono<?> work) {
        return work.subscribe(ignored -> {}, this::fail);
    }

    /** Subscribes to work that must complete even while the node stops. */
    public void finish(Publisher<?> flow) {
        Flux.from(flow).subscribe(ignored -> {}, cause -> LOG.warn("Stopping left an error behind", cause));
    }

    /**
     * Cancels the subscriptions. Tasks still run, so that late requests are answered; if the scheduler has ended too,
     * they run on the thread that queues them.
     */
    public void close() {
        isClosed = true;
        subscriptions.dispose();
    }

    /** Stops the node because of a failure; from any thread. */
    public void fail(Throwable cause) {
        execute(() -> failure.accept(cause));
    }

    private void scheduleDrain() {
        try {
            scheduler.schedule(this::drain);
        } catch (RejectedExecutionException ended) {
            // Still one task at a time: only the thread that raised workInProgress from zero gets here.
            if (!isClosed) {
                run(() -> failure.accept(new IllegalStateException(
                        "The node's thread has ended: close a node before its transport or its schedulers", ended)));
            }
            drain();
        }
    }

    private void drain() {
        int done = 0;
        int missed = workInProgress.get();
        do {
            for (; done < burst; done++) {
                Runnable task = mailbox.poll();
                if (task == null) {
                    break;
                }
                run(task);
            }
            publishView();
            if (done >= burst) {
                scheduleDrain();
                return;
            }
            missed = workInProgress.addAndGet(-missed);
        } while (missed != 0);
    }

    private void publishView() {
        if (!view.equals(publishedView)) {
            publishedView = view;
            try {
                // First, so that a pipeline that ends with this view sends nothing more.
                if (isMilestoneDue) {
                    isMilestoneDue = false;
                    milestones.emitNext(publishedView, FAIL_FAST);
                }
                changes.emitNext(publishedView, FAIL_FAST);
            } catch (RuntimeException | Error bug) {
                failure.accept(bug);
            }
        }
    }

    private static boolean isMilestone(RaftView before, RaftView after) {
        long membersAt = after.memberships().index();
        return before.role() != after.role()
                || !Objects.equals(before.leader(), after.leader())
                || !Objects.equals(before.binding(), after.binding())
                || !Objects.equals(before.memberships(), after.memberships())
                || (before.commitIndex() < membersAt && after.commitIndex() >= membersAt);
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error bug) {
            failure.accept(bug);
        }
    }
}
