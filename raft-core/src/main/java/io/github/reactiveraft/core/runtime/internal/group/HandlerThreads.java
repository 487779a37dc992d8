package io.github.reactiveraft.core.runtime.internal.group;

import java.util.concurrent.Executors;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Where a leader runs the handlers of a {@link io.github.reactiveraft.api.LeaderExecution}. */
public final class HandlerThreads {

    /**
     * Each batch gets an idle thread or a new one, so a handler that never returns holds up no other. A group runs one
     * batch at a time, and idle threads end after a minute.
     */
    private static final Scheduler SHARED = Schedulers.fromExecutorService(Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "raft-handlers");
        thread.setDaemon(true);
        return thread;
    }));

    private HandlerThreads() {}

    public static Scheduler shared() {
        return SHARED;
    }

    /** For a node in virtual time, which real threads would escape. Its tasks are never interrupted. */
    public static Scheduler within(Scheduler io) {
        return Schedulers.fromExecutor(io::schedule);
    }
}
