package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.core.runtime.NodeParts;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.Disposable;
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

    /**
     * For a node in virtual time, which real threads would escape. Its tasks are never interrupted. Unless the
     * simulation has pools, they run on {@code io}, or on the loop if that hangs: a stalled disk holds up no real
     * handler, and shows only at the next write.
     */
    public static Scheduler within(NodeParts node) {
        Executor withoutPools = onIoOrLoop(node);
        return Schedulers.fromExecutor(
                node.time() instanceof SimulatedProcess process ? process.handlerPool(withoutPools) : withoutPools);
    }

    private static Executor onIoOrLoop(NodeParts node) {
        long longestWait = node.settings().timing().electionTimeoutMax().toNanos();
        return task -> {
            AtomicBoolean isBegun = new AtomicBoolean();
            Runnable once = () -> {
                if (!isBegun.getAndSet(true)) {
                    task.run();
                }
            };
            Disposable onLoop = node.loop().schedule(once, longestWait, TimeUnit.NANOSECONDS);
            node.io().schedule(() -> {
                if (!isBegun.get()) {
                    onLoop.dispose();
                    once.run();
                }
            });
        };
    }
}
