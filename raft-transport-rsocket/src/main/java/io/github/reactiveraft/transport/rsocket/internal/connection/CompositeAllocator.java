package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;

/**
 * The allocator that RSocket uses for a connection. Its composite buffers, in which RSocket collects fragments, never
 * merge them: Netty's own would copy all that has been received after every sixteenth fragment. Only their components
 * are watched for leaks: each sample costs a stack trace, and each frame is a composite.
 */
final class CompositeAllocator extends AbstractByteBufAllocator {

    private final ByteBufAllocator buffers;

    /** @param buffers allocates all other buffers */
    CompositeAllocator(ByteBufAllocator buffers) {
        super(true);
        this.buffers = buffers;
    }

    @Override
    public CompositeByteBuf compositeHeapBuffer(int maxComponents) {
        return new CompositeByteBuf(buffers, false, Integer.MAX_VALUE);
    }

    @Override
    public CompositeByteBuf compositeDirectBuffer(int maxComponents) {
        return new CompositeByteBuf(buffers, true, Integer.MAX_VALUE);
    }

    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        return buffers.heapBuffer(initialCapacity, maxCapacity);
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
        return buffers.directBuffer(initialCapacity, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return buffers.isDirectBufferPooled();
    }
}
