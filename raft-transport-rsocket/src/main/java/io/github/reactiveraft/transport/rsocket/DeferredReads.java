package io.github.reactiveraft.transport.rsocket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * Lets what a client has sent wait for its turn. Netty handles all sockets that have data before it runs a timer. If a
 * thousand clients come at once, with TLS handshakes or to code that is not compiled yet, that takes seconds without a
 * heartbeat. Members wait only until they are known as such. On the connection's event loop only.
 */
final class DeferredReads extends ChannelInboundHandlerAdapter {

    /**
     * The memory of all reads that wait on one event loop. Further ones are handled at once, and so slow their sender.
     */
    static final int MAX_BYTES = 8 * 1024 * 1024;

    private final Backlog backlog;
    private final BooleanSupplier isMember;
    private final Queue<ByteBuf> waiting = new ArrayDeque<>();
    private boolean isScheduled;
    private boolean isDelivering;

    /** What the connections of one event loop share. */
    static final class Backlog {

        private final YieldingExecutor turns;
        private long byteCount;

        Backlog(EventExecutor loop) {
            this.turns = new YieldingExecutor(loop);
        }
    }

    DeferredReads(Backlog backlog, BooleanSupplier isMember) {
        this.backlog = backlog;
        this.isMember = isMember;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ChannelPipeline pipeline = context.pipeline();
        if (isDelivering || isMember.getAsBoolean() || pipeline.first() != this) {
            deliver(pipeline);
            context.fireChannelRead(message);
            return;
        }
        ByteBuf bytes = (ByteBuf) message;
        waiting.add(bytes);
        backlog.byteCount += bytes.capacity();
        if (backlog.byteCount > MAX_BYTES) {
            deliver(pipeline);
        } else if (!isScheduled) {
            isScheduled = true;
            backlog.turns.execute(() -> {
                isScheduled = false;
                deliver(pipeline);
            });
        }
    }

    /** Starts at the head of the pipeline, because the first bytes may put a handler for TLS there. */
    private void deliver(ChannelPipeline pipeline) {
        if (isDelivering || waiting.isEmpty()) {
            return;
        }
        isDelivering = true;
        for (ByteBuf bytes = waiting.poll(); bytes != null; bytes = waiting.poll()) {
            backlog.byteCount -= bytes.capacity();
            pipeline.fireChannelRead(bytes);
        }
        pipeline.fireChannelReadComplete();
        isDelivering = false;
        if (pipeline.first() != this && pipeline.channel().isOpen()) {
            pipeline.remove(this).addFirst(this);
        }
    }

    /** Only so that it can move to the head of its pipeline again. */
    @Override
    public boolean isSharable() {
        return true;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (waiting.isEmpty()) {
            context.fireChannelReadComplete();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        deliver(context.pipeline());
        context.fireUserEventTriggered(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        deliver(context.pipeline());
        context.fireExceptionCaught(cause);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        deliver(context.pipeline());
        context.fireChannelInactive();
    }
}
