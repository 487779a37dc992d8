package io.github.reactiveraft.api.blocking;

import java.util.List;
import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/**
 * Lets threads that must not block wait for the short locks of the JDK's executors: when they cancel an interval, as
 * RSocket does with its keep-alive at the end of a connection, or dispose of a scheduler. Reactor allows that only for
 * some of its own tasks. If BlockHound threw an error during such a wait, it would leave a dead waiter in the lock's
 * queue, and the threads behind it, such as a node's loop, would wait for ever.
 */
public final class ExecutorLocks implements BlockHoundIntegration {

    private static final String QUEUE = "java.util.concurrent.ScheduledThreadPoolExecutor$DelayedWorkQueue";
    private static final String EXECUTOR = "java.util.concurrent.ThreadPoolExecutor";

    /** Called once by BlockHound. */
    @Override
    public void applyTo(BlockHound.Builder builder) {
        builder.allowBlockingCallsInside("reactor.core.scheduler.PeriodicWorkerTask", "dispose");
        for (String method : List.of("offer", "remove", "size", "poll", "toArray", "clear")) {
            builder.allowBlockingCallsInside(QUEUE, method);
        }
        for (String method : List.of(
                "addWorker",
                "shutdown",
                "shutdownNow",
                "tryTerminate",
                "interruptIdleWorkers",
                "processWorkerExit",
                "toString")) {
            builder.allowBlockingCallsInside(EXECUTOR, method);
        }
    }
}
