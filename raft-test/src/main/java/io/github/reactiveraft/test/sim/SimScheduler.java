package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.RefusalListener;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.tables.internal.client.RunningEffects;
import io.github.reactiveraft.tables.internal.client.SkippingScheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.Exceptions;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * One thread's worth of virtual time: tasks run one after the other, first in, first out. A task without service time
 * runs at the instant it is due. One with service time runs when that time is over, counted from when it is due and the
 * tasks before it are done, like a blocking call of which nothing is seen until it returns. A task that
 * {@link Simulation#spend spends} time holds up the later ones. While the host is paused nothing runs.
 *
 * <p>After {@link #dispose} it refuses tasks, as Reactor asks for. When its process was killed it swallows them: nobody
 * is left there who could be told.
 */
final class SimScheduler implements SkippingScheduler, Tuning, RefusalListener {
    private final Simulation simulation;
    private final SchedulerHost host;
    private final TaskScope own;
    private final int queue;
    private final LongSupplier serviceTime;
    private final Deque<QueuedTask> waiting = new ArrayDeque<>();
    private final RunningEffects runningEffects = new RunningEffects();
    private @Nullable Scheduler effectThreads;
    private boolean isServing;
    private boolean isWakePlanned;

    /**
     * A scheduler of a host.
     *
     * @param serviceTime draws how many nanoseconds the next task takes
     */
    SimScheduler(Simulation simulation, SchedulerHost host, LongSupplier serviceTime) {
        this(simulation, host, serviceTime, simulation.newQueue());
    }

    private SimScheduler(Simulation simulation, SchedulerHost host, LongSupplier serviceTime, int queue) {
        this.simulation = simulation;
        this.host = host;
        this.serviceTime = serviceTime;
        this.own = new TaskScope(host.scope());
        this.queue = queue;
    }

    /**
     * A second scheduler beside this one. It takes no new queue number, so a run that does not use it stays the same.
     */
    SimScheduler sibling(SchedulerHost itsHost, LongSupplier itsServiceTime) {
        return new SimScheduler(simulation, itsHost, itsServiceTime, ~queue);
    }

    /** What the scheduler's present task would have done, had it come to its end; null if there is none under way. */
    @Nullable
    Runnable underWay() {
        QueuedTask first = waiting.peekFirst();
        return first == null || !first.isServed() ? null : first.action();
    }

    @Override
    public Disposable schedule(Runnable task) {
        return schedule(own, task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
        return schedule(own, task, delay, unit);
    }

    @Override
    public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
        return schedulePeriodically(own, task, initialDelay, period, unit);
    }

    @Override
    public long now(TimeUnit unit) {
        return unit.convert(simulation.nanosOf(queue), TimeUnit.NANOSECONDS);
    }

    @Override
    public Scheduler withoutSkippedTime() {
        return simulation.pollScheduler();
    }

    /** A pool on the same host. It shares this scheduler's queue number, so the order of other schedulers stays. */
    SimPool pool(int threadCount, boolean hasRealThreads) {
        return new SimPool(simulation, host, queue, threadCount, hasRealThreads);
    }

    @Override
    public Scheduler effectThreads() {
        if (effectThreads == null && simulation.hasPools()) {
            effectThreads = Schedulers.fromExecutor(pool(Integer.MAX_VALUE, true));
        }
        return effectThreads == null ? this : effectThreads;
    }

    @Override
    public long valueOf(Limit limit) {
        return simulation.tuning().valueOf(limit);
    }

    @Override
    public void onRefused(Ticket ticket, RaftException refusal) {
        simulation.refusedAttempts().onRefused(ticket, refusal);
    }

    @Override
    public RunningEffects runningEffects() {
        return runningEffects;
    }

    @Override
    public Worker createWorker() {
        return new SimWorker(new TaskScope(own));
    }

    @Override
    public void dispose() {
        own.dispose();
    }

    @Override
    public boolean isDisposed() {
        return own.isDisposed();
    }

    private Disposable schedule(TaskScope scope, Runnable task, long delay, TimeUnit unit) {
        if (isRefused(scope)) {
            return Disposables.disposed();
        }
        return at(simulation.nanos() + host.toWorld(Math.max(0, unit.toNanos(delay))), scope, task);
    }

    private Disposable at(long due, TaskScope scope, Runnable action) {
        QueuedTask task = new QueuedTask(scope, action);
        simulation.schedule(queue, due, scope, () -> arrive(task));
        return task;
    }

    private void arrive(QueuedTask task) {
        waiting.add(task);
        serve();
    }

    /** Runs what has arrived, as long as nothing stands in the way; else comes back when that is over. */
    private void serve() {
        if (isServing) {
            return;
        }
        isServing = true;
        try {
            while (!waiting.isEmpty() && isDone()) {
                waiting.remove().run();
                if (simulation.hasSpentTime()) {
                    isWakePlanned = true;
                    wakeAt(simulation.nanos());
                }
            }
        } finally {
            isServing = false;
        }
    }

    /** Whether the first task's time is over; else sees to it that somebody comes back when it is. */
    private boolean isDone() {
        if (isWakePlanned) {
            return false;
        }
        if (host.isPaused()) {
            isWakePlanned = true;
            host.onResume(() -> wakeAt(simulation.nanos()));
            return false;
        }
        QueuedTask first = waiting.element();
        if (!first.isServed()) {
            first.serve();
            long time = first.isDisposed() ? 0 : serviceTime.getAsLong();
            if (time > 0) {
                isWakePlanned = true;
                wakeAt(simulation.nanos() + time);
                return false;
            }
        }
        return true;
    }

    private void wakeAt(long instant) {
        simulation.schedule(queue, instant, own, () -> {
            isWakePlanned = false;
            serve();
        });
    }

    private Disposable schedulePeriodically(
            TaskScope scope, Runnable task, long initialDelay, long period, TimeUnit unit) {
        if (isRefused(scope)) {
            return Disposables.disposed();
        }
        long first = simulation.nanos() + host.toWorld(Math.max(0, unit.toNanos(initialDelay)));
        return new Periodic(new TaskScope(scope), task, host.toWorld(Math.max(1, unit.toNanos(period)))).startAt(first);
    }

    private boolean isRefused(TaskScope scope) {
        if (host.scope().isDisposed()) {
            return true;
        }
        if (scope.isDisposed()) {
            throw Exceptions.failWithRejected();
        }
        return false;
    }

    /** Fixed rate: the n-th run is due at the first one's instant plus n - 1 periods. */
    private final class Periodic {
        private final TaskScope scope;
        private final Runnable task;
        private final long period;

        Periodic(TaskScope scope, Runnable task, long period) {
            this.scope = scope;
            this.task = task;
            this.period = period;
        }

        Disposable startAt(long due) {
            simulation.schedule(queue, due, scope, () -> {
                // The period counts from now and not from the due time, as a skip may have moved this run forward.
                startAt(simulation.nanos() + period);
                arrive(new QueuedTask(scope, task));
            });
            return scope;
        }
    }

    private final class SimWorker implements Worker {
        private final TaskScope scope;

        SimWorker(TaskScope scope) {
            this.scope = scope;
        }

        @Override
        public Disposable schedule(Runnable task) {
            return SimScheduler.this.schedule(scope, task, 0, TimeUnit.NANOSECONDS);
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            return SimScheduler.this.schedule(scope, task, delay, unit);
        }

        @Override
        public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
            return SimScheduler.this.schedulePeriodically(scope, task, initialDelay, period, unit);
        }

        @Override
        public void dispose() {
            scope.dispose();
        }

        @Override
        public boolean isDisposed() {
            return scope.isDisposed();
        }
    }
}
