package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.Exceptions;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Runs tasks on an event loop, which it does not own. Its clock never jumps; Reactor's own schedulers use the wall
 * clock, which people and time servers set. Tasks without a delay {@link YieldingExecutor yield} to timers and sockets.
 */
public final class EventLoopScheduler implements Scheduler {

    private final EventExecutor loop;
    private final Executor tasks;
    private final Scheduler timers;

    public EventLoopScheduler(EventExecutor loop) {
        this.loop = loop;
        this.tasks = new YieldingExecutor(loop);
        this.timers = Schedulers.fromExecutorService(loop);
    }

    @Override
    public long now(TimeUnit unit) {
        return unit.convert(MonotonicClock.nanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public Disposable schedule(Runnable task) {
        return schedule(task, Disposables.never());
    }

    private Disposable schedule(Runnable task, Disposable worker) {
        Runnable decorated = Schedulers.onSchedule(task);
        Disposable handle = Disposables.single();
        tasks.execute(() -> {
            if (!handle.isDisposed() && !worker.isDisposed()) {
                decorated.run();
                handle.dispose();
            }
        });
        return handle;
    }

    @Override
    public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
        return delay <= 0 ? schedule(task) : timers.schedule(task, delay, unit);
    }

    @Override
    public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
        return timers.schedulePeriodically(task, initialDelay, period, unit);
    }

    @Override
    public Worker createWorker() {
        return new LoopWorker(timers.createWorker());
    }

    @Override
    public boolean isDisposed() {
        return loop.isShutdown();
    }

    private final class LoopWorker implements Worker {

        private final Worker delayed;

        private LoopWorker(Worker delayed) {
            this.delayed = delayed;
        }

        @Override
        public Disposable schedule(Runnable task) {
            if (isDisposed()) {
                throw Exceptions.failWithRejected();
            }
            return EventLoopScheduler.this.schedule(task, this);
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            return delay <= 0 ? schedule(task) : delayed.schedule(task, delay, unit);
        }

        @Override
        public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
            return delayed.schedulePeriodically(task, initialDelay, period, unit);
        }

        @Override
        public void dispose() {
            delayed.dispose();
        }

        @Override
        public boolean isDisposed() {
            return delayed.isDisposed();
        }
    }
}
