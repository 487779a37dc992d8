package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.transport.rsocket.internal.connection.YieldingExecutor;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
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
    private final long number;
    private final BooleanSupplier isMember;
    private final Queue<ByteBuf> waiting = new ArrayDeque<>();
    private Runnable turn = () -> {};
    private boolean isDelivering;

    /**
     * What the connections of one event loop share. Every second turn goes to the oldest connection that waits, so a
     * crowd of new clients cannot delay the renewals of those that were there before. The other turns go in the order
     * of the reads, so nobody waits for more than twice as many turns as in a plain queue.
     */
    static final class Backlog {

        private final YieldingExecutor turns;
        private final Set<DeferredReads> byArrival = new LinkedHashSet<>();
        private final NavigableSet<DeferredReads> byAge = new TreeSet<>(Comparator.comparingLong(one -> one.number));
        private boolean isTurnOfOldest;
        private long connectionCount;
        private long byteCount;

        Backlog(EventExecutor loop) {
            this.turns = new YieldingExecutor(loop);
        }

        private void add(DeferredReads connection) {
            if (byArrival.add(connection)) {
                byAge.add(connection);
                turns.execute(this::serveNext);
            }
        }

        /** Runs a task after as many turns as there are connections that wait now. */
        void afterTurns(Runnable task) {
            turns.execute(task);
        }

        private void serveNext() {
            DeferredReads next =
                    isTurnOfOldest ? byAge.first() : byArrival.iterator().next();
            isTurnOfOldest = !isTurnOfOldest;
            byArrival.remove(next);
            byAge.remove(next);
            next.turn.run();
        }
    }

    DeferredReads(Backlog backlog, BooleanSupplier isMember) {
        this.backlog = backlog;
        this.number = backlog.connectionCount++;
        this.isMember = isMember;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        turn = () -> deliver(context.pipeline());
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
        } else {
            backlog.add(this);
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
