package io.github.reactiveraft.core.warmup.internal;

import io.github.reactiveraft.api.spi.NodeTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/** A scheduler and its clock that never wait: tasks run on the thread that calls {@link #runFor}. For one thread. */
final class VirtualScheduler implements Scheduler, Scheduler.Worker, NodeTime {

    private final Queue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::number));

    private long now;
    private long taskCount;
    private boolean isStopped;

    private record Task(long due, long number, Runnable action, Disposable handle) {}

    /** Runs the tasks in order, until this time has passed or {@link #stop} is called. */
    void runFor(Duration time) {
        long end = now + time.toNanos();
        for (Task task = tasks.poll(); task != null && task.due <= end && !isStopped; task = tasks.poll()) {
            now = task.due;
            if (!task.handle.isDisposed()) {
                task.action.run();
            }
        }
    }

    void stop() {
        isStopped = true;
    }

    @Override
    public Disposable schedule(Runnable action) {
        return schedule(action, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public Disposable schedule(Runnable action, long delay, TimeUnit unit) {
        return add(action, unit.toNanos(delay), Disposables.single());
    }

    @Override
    public Disposable schedulePeriodically(Runnable action, long delay, long period, TimeUnit unit) {
        return repeat(action, unit.toNanos(delay), unit.toNanos(period), Disposables.single());
    }

    private Disposable repeat(Runnable action, long delay, long period, Disposable handle) {
        Runnable andAgain = () -> {
            action.run();
            repeat(action, period, period, handle);
        };
        return add(andAgain, delay, handle);
    }

    private Disposable add(Runnable action, long delay, Disposable handle) {
        tasks.add(new Task(now + delay, taskCount++, action, handle));
        return handle;
    }

    /** The tasks of a disposed worker still run; the operators that own workers ignore them. */
    @Override
    public Worker createWorker() {
        return this;
    }

    @Override
    public void dispose() {}

    @Override
    public boolean isDisposed() {
        return false;
    }

    @Override
    public long now(TimeUnit unit) {
        return unit.convert(now, TimeUnit.NANOSECONDS);
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public long wallMillis() {
        return TimeUnit.NANOSECONDS.toMillis(now);
    }
}
