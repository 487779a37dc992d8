package io.github.reactiveraft.recipes;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/** The threads of a simulated process: they can pause, while its clock goes on. */
final class PausableScheduler implements Scheduler {

    private final Scheduler time;
    private final Deque<Runnable> overdue = new ArrayDeque<>();
    private boolean isPaused;

    PausableScheduler(Scheduler time) {
        this.time = time;
    }

    void pause() {
        isPaused = true;
    }

    boolean isPaused() {
        return isPaused;
    }

    void resume() {
        while (!overdue.isEmpty()) {
            overdue.remove().run();
        }
        isPaused = false;
    }

    @Override
    public long now(TimeUnit unit) {
        return time.now(unit);
    }

    @Override
    public Disposable schedule(Runnable task) {
        return schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
        Worker worker = createWorker();
        worker.schedule(task, delay, unit);
        return worker;
    }

    @Override
    public Worker createWorker() {
        Worker worker = time.createWorker();
        return new Worker() {
            @Override
            public Disposable schedule(Runnable task) {
                return worker.schedule(() -> run(task));
            }

            @Override
            public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
                return worker.schedule(() -> run(task), delay, unit);
            }

            @Override
            public Disposable schedulePeriodically(Runnable task, long delay, long period, TimeUnit unit) {
                return worker.schedulePeriodically(() -> run(task), delay, period, unit);
            }

            @Override
            public void dispose() {
                worker.dispose();
            }

            private void run(Runnable task) {
                if (!isPaused) {
                    task.run();
                    return;
                }
                overdue.add(() -> {
                    if (!worker.isDisposed()) {
                        task.run();
                    }
                });
            }
        };
    }
}
