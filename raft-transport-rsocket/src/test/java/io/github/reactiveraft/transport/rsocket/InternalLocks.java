package io.github.reactiveraft.transport.rsocket;

import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/**
 * Allows event loops to wait for a lock of Netty's allocator, which is held only briefly, while the memory that threads
 * share grows. BlockHound's error there would lose the data that was to be sent with the buffer, because RSocket does
 * not report such an error.
 *
 * <p>Likewise for the queue of a scheduler, from which RSocket removes the keep-alive timer of a closed connection.
 * Reactor allows the other operations of that queue already. An error there would leave the scheduler stuck.
 */
public final class InternalLocks implements BlockHoundIntegration {

    private static final String ALLOCATOR = "io.netty.buffer.AdaptivePoolingAllocator$MagazineGroup";
    private static final String TIMERS = "java.util.concurrent.ScheduledThreadPoolExecutor$DelayedWorkQueue";

    /** Called once by BlockHound. */
    @Override
    public void applyTo(BlockHound.Builder builder) {
        builder.allowBlockingCallsInside(ALLOCATOR, "tryExpandMagazines");
        builder.allowBlockingCallsInside(TIMERS, "remove");
    }
}
