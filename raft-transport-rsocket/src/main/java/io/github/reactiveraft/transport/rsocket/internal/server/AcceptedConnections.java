package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.transport.rsocket.internal.connection.EventLoopScheduler;
import io.github.reactiveraft.transport.rsocket.internal.connection.MonotonicClock;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections that a node has accepted. They are limited, because its log and other members need file descriptors
 * too: one more takes the place of a client that waits to be admitted, or else of the one that has been idle for
 * longest, never of a member. For any thread.
 */
final class AcceptedConnections {

    private static final Logger LOG = LoggerFactory.getLogger(AcceptedConnections.class);

    private final int maxCount;
    private final Map<Channel, Activity> open = new ConcurrentHashMap<>();
    private final Map<EventLoop, Queues> queues = new ConcurrentHashMap<>();
    private final AtomicBoolean isFull = new AtomicBoolean();

    AcceptedConnections(int maxCount) {
        this.maxCount = maxCount;
    }

    /** What the connections of one event loop wait in. */
    private record Queues(WaitingRoom room, DeferredReads.Backlog backlog) {

        static Queues of(EventLoop loop) {
            DeferredReads.Backlog backlog = new DeferredReads.Backlog(loop);
            return new Queues(new WaitingRoom(new EventLoopScheduler(loop), backlog::afterTurns), backlog);
        }
    }

    private static final class Activity extends ChannelInboundHandlerAdapter {

        private volatile long lastReadNanos;
        private volatile boolean isMember;
        private volatile boolean isWaiting;

        private void touch() {
            lastReadNanos = MonotonicClock.nanos();
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            touch();
            context.fireChannelReadComplete();
        }
    }

    /**
     * Adds a connection; called on its event loop before anything is read.
     *
     * @param onAdmitted runs when the connection leaves the {@link WaitingRoom}
     */
    void add(Channel channel, Runnable onAdmitted) {
        Activity activity = new Activity();
        activity.touch();
        Queues shared = queues.computeIfAbsent(channel.eventLoop(), Queues::of);
        channel.pipeline()
                .addFirst(
                        shared.room().arrival(() -> activity.isWaiting = true, () -> {
                            activity.isWaiting = false;
                            onAdmitted.run();
                        }),
                        new DeferredReads(shared.backlog(), () -> activity.isMember),
                        activity);
        open.put(channel, activity);
        channel.closeFuture().addListener(closed -> open.remove(channel));
        int excess = open.size() - maxCount;
        if (excess > 0) {
            closeIdlest(channel, excess, "more than " + maxCount + " connections");
        } else if (-excess > maxCount / 2) {
            isFull.set(false);
        }
    }

    /** Marks a connection that must not be closed for others, nor wait behind them. */
    void markMember(Channel channel) {
        Activity activity = open.get(channel);
        if (activity != null) {
            activity.isMember = true;
        }
    }

    /** Closes idle clients when a connection cannot be accepted; the listener tries again after a second. */
    ChannelHandler acceptFailureHandler() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                closeIdlest(context.channel(), 1 + open.size() / 4, cause.toString());
                context.fireExceptionCaught(cause);
            }
        };
    }

    /**
     * Closes clients that wait to be admitted, then those that have been idle for longest, but not the newest
     * connection.
     */
    @SuppressWarnings("ReferenceEquality")
    private void closeIdlest(Channel newest, int count, String why) {
        if (isFull.compareAndSet(false, true)) {
            LOG.warn("Disconnecting idle clients, logged once: {}", why);
        }
        long now = MonotonicClock.nanos();
        open.entrySet().stream()
                .filter(one -> one.getKey() != newest && !one.getValue().isMember)
                .sorted(Map.Entry.comparingByValue(Comparator.<Activity, Boolean>comparing(one -> !one.isWaiting)
                        .thenComparingLong(one -> one.lastReadNanos - now)))
                .limit(count)
                .toList()
                .forEach(one -> {
                    var unused = one.getKey().close();
                });
    }
}
