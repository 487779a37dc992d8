package io.github.reactiveraft.core;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BiFunction;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.NonBlocking;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * A daemon thread with its scheduler. {@code Schedulers.newSingle} would not do: the application can replace its
 * factory, as virtual time does, and {@code disposeGracefully} waits on a thread that keeps the process alive.
 *
 * @param end lets the thread finish its tasks without interrupting it, and completes after the last one
 */
record OwnThread(Scheduler scheduler, Mono<Void> end) {

    static OwnThread blocking(String name) {
        return of(name, Thread::new);
    }

    static OwnThread nonBlocking(String name) {
        return of(name, LoopThread::new);
    }

    /** Runs each task on a new thread that may block, and that ends with it. */
    static Scheduler forEachTask(String name) {
        return Schedulers.fromExecutor(task -> daemon(new Thread(task, name)).start());
    }

    private static OwnThread of(String name, BiFunction<Runnable, String, Thread> constructor) {
        Sinks.Empty<Void> ended = Sinks.empty();
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(1, task -> daemon(constructor.apply(task, name))) {
                    @Override
                    protected void terminated() {
                        ended.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
                    }
                };
        executor.setRemoveOnCancelPolicy(true);
        return new OwnThread(
                Schedulers.fromExecutorService(executor, name),
                Mono.fromRunnable(executor::shutdown).then(ended.asMono()));
    }

    private static Thread daemon(Thread thread) {
        thread.setDaemon(true);
        return thread;
    }

    private static final class LoopThread extends Thread implements NonBlocking {

        LoopThread(Runnable task, String name) {
            super(task, name);
        }
    }
}
