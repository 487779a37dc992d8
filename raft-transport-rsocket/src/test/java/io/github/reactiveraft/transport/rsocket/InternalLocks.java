package io.github.reactiveraft.transport.rsocket;

import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/**
 * Allows event loops to wait for a lock of Netty's allocator, which is held only briefly, while the memory that threads
 * share grows. BlockHound's error there would lose the data that was to be sent with the buffer, because RSocket does
 * not report such an error.
 */
public final class InternalLocks implements BlockHoundIntegration {

    private static final String ALLOCATOR = "io.netty.buffer.AdaptivePoolingAllocator$MagazineGroup";

    /** Called once by BlockHound. */
    @Override
    public void applyTo(BlockHound.Builder builder) {
        builder.allowBlockingCallsInside(ALLOCATOR, "tryExpandMagazines");
    }
}
