package io.github.reactiveraft.test.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * A pool of threads in virtual time. A task holds a thread for as long as it {@link Simulation#spend spends} time, and
 * tasks that find no thread wait in their order. No task is interrupted, so each is like a call that ignores that.
 */
final class SimPool implements Executor {
    private final Simulation simulation;
    private final SchedulerHost host;
    private final int queue;
    private final int threadCount;
    private final boolean hasRealThreads;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int busyCount;

    /**
     * @param hasRealThreads whether a task stops where it spends time, and others run meanwhile. Otherwise it runs at
     *     once, and only what it schedules is later
     */
    SimPool(Simulation simulation, SchedulerHost host, int queue, int threadCount, boolean hasRealThreads) {
        this.simulation = simulation;
        this.host = host;
        this.queue = queue;
        this.threadCount = threadCount;
        this.hasRealThreads = hasRealThreads;
    }

    /** This pool once the simulation has pools, and until then the fallback. */
    Executor orElse(Executor fallback) {
        return task -> (simulation.hasPools() ? this : fallback).execute(task);
    }

    @Override
    public void execute(Runnable task) {
        after(0, () -> {
            if (busyCount < threadCount) {
                busyCount++;
                begin(task);
            } else {
                waiting.add(task);
            }
        });
    }

    private void begin(Runnable task) {
        if (hasRealThreads) {
            proceed(simulation.poolThreads().new Task(host.scope(), task));
        } else {
            task.run();
            after(0, this::onThreadFree);
        }
    }

    private void proceed(PoolThreads.Task task) {
        long waitNanos = task.proceed();
        if (waitNanos > 0) {
            after(waitNanos, () -> proceed(task));
        } else {
            after(0, this::onThreadFree);
        }
    }

    private void onThreadFree() {
        if (waiting.isEmpty()) {
            busyCount--;
        } else {
            begin(waiting.remove());
        }
    }

    private void after(long nanos, Runnable step) {
        simulation.schedule(queue, simulation.nanos() + nanos, host.scope(), () -> {
            if (host.isPaused()) {
                host.onResume(() -> after(0, step));
            } else {
                step.run();
            }
        });
    }
}
