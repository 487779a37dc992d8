package io.github.reactiveraft.core.runtime;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/** A scheduler whose tasks run when the test says so, on the test's thread. */
public final class ManualScheduler implements Scheduler {

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private boolean isEnded;

    public int waitingCount() {
        return tasks.size();
    }

    public void runNext() {
        tasks.removeFirst().run();
    }

    /** Runs what waits and whatever that brings. */
    public void runAll() {
        while (!tasks.isEmpty()) {
            runNext();
        }
    }

    /** From now on nothing is taken any more. */
    public void end() {
        isEnded = true;
    }

    @Override
    public Disposable schedule(Runnable task) {
        if (isEnded) {
            throw new RejectedExecutionException("The lane has ended");
        }
        tasks.addLast(task);
        return Disposables.single();
    }

    @Override
    public Worker createWorker() {
        throw new UnsupportedOperationException("Only single tasks go onto this lane");
    }
}
