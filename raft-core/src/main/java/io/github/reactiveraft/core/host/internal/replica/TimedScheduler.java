package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.spi.NodeTime;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.Exceptions;
import reactor.core.scheduler.Scheduler;

/**
 * The workers and periodic tasks of a scheduler that runs one task at a time. A disposed task is skipped, never
 * interrupted.
 */
abstract class TimedScheduler implements Scheduler, NodeTime, Tuning {
    @Override
    public abstract Disposable schedule(Runnable task, long delay, TimeUnit unit);

    @Override
    public long now(TimeUnit unit) {
        return unit.convert(nanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
        Worker worker = createWorker();
        worker.schedulePeriodically(task, initialDelay, period, unit);
        return worker;
    }

    @Override
    public Worker createWorker() {
        return new SerialWorker();
    }

    private final class SerialWorker implements Worker {
        private volatile boolean isDisposed;

        @Override
        public Disposable schedule(Runnable task) {
            return schedule(task, 0, TimeUnit.NANOSECONDS);
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            if (isDisposed) {
                throw Exceptions.failWithRejected();
            }
            return unlessDisposed(task, delay, unit);
        }

        private Disposable unlessDisposed(Runnable task, long delay, TimeUnit unit) {
            return TimedScheduler.this.schedule(
                    () -> {
                        if (!isDisposed) {
                            task.run();
                        }
                    },
                    delay,
                    unit);
        }

        /** With a fixed delay: after a stall, the missed runs of a thousand groups must not come at once. */
        @Override
        public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
            Disposable handle = Disposables.single();
            repeat(task, handle, initialDelay, period, unit);
            return handle;
        }

        private void repeat(Runnable task, Disposable handle, long delay, long period, TimeUnit unit) {
            unlessDisposed(
                    () -> {
                        if (!handle.isDisposed()) {
                            repeat(task, handle, period, period, unit);
                            task.run();
                        }
                    },
                    delay,
                    unit);
        }

        @Override
        public void dispose() {
            isDisposed = true;
        }

        @Override
        public boolean isDisposed() {
            return isDisposed;
        }
    }
}
