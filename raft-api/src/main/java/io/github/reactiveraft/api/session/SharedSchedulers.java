package io.github.reactiveraft.api.session;

import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.scheduler.NonBlocking;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Schedulers that the library shares within a process, in place of Reactor's global ones. An application may keep those
 * busy, shut them down, or replace them by virtual time. Each thread is a daemon, and starts with its first task.
 */
public final class SharedSchedulers {

    private static final Scheduler TIMERS = create("raft-timers", Schedulers.DEFAULT_POOL_SIZE);
    private static final Scheduler SESSIONS = create("raft-recipes", 1);
    private static final Scheduler RETRIES = create("raft-retries", 1);

    private SharedSchedulers() {}

    /** For the pauses and timeouts of services and recipes, after which the application's code may run. */
    public static Scheduler timers() {
        return TIMERS;
    }

    /** For the renewals of the recipes' sessions, which the application's code must not hold up. */
    public static Scheduler sessions() {
        return SESSIONS;
    }

    /** For subscribers that try again without a pause, see {@link SignalTurn}. They may keep it busy. */
    static Scheduler retries() {
        return RETRIES;
    }

    /** Not by {@code Schedulers.newParallel}, which would return virtual time for good if a test came first. */
    private static Scheduler create(String name, int threadCount) {
        AtomicInteger started = new AtomicInteger();
        Scheduler scheduler = new Schedulers.Factory() {}.newParallel(
                threadCount, task -> new SharedThread(task, name + "-" + started.incrementAndGet()));
        scheduler.init();
        return scheduler;
    }

    private static final class SharedThread extends Thread implements NonBlocking {

        SharedThread(Runnable task, String name) {
            super(task, name);
            setDaemon(true);
        }
    }
}
