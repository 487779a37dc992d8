package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection that the network does not carry any more. TCP would retransmit for minutes, at growing intervals,
 * and so notice the end of an outage late; a new connection gets through at once. Both ends send a keep-alive every
 * {@link #KEEP_ALIVE_MILLIS}, so a live connection always receives data, even if a large response takes long.
 *
 * <p>The handler counts consecutive checks without new data, not time. So no clock can mislead it, and a pause of this
 * process counts as one check. If only the other process hangs, its system still acknowledges data; where this system
 * can tell, such a connection gets more time. A new connection gets even more for its first data: the other process may
 * be busy with thousands of others, and yet another connection would add to that.
 */
public final class DeadConnectionHandler extends ChannelInboundHandlerAdapter {

    static final int KEEP_ALIVE_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(DeadConnectionHandler.class);
    private static final int CHECK_MILLIS = 500;
    /** After this time without data, the system probes whether the other side exists, then at the interval below. */
    private static final int IDLE_SECONDS = 10;

    private static final int PROBE_SECONDS = 5;
    /** From this many retransmissions or probes in a row on, the other side counts as not acknowledging. */
    private static final int MIN_RETRANSMITS = 2;

    private final int maxUnacknowledged;
    private final int maxSilent;
    private final int maxSilentWhenNew;
    private final Predicate<Channel> isUnacknowledged;
    private boolean isNew = true;
    private boolean hasReceived;
    private int silentCount;

    /**
     * Starts to count when it is added.
     *
     * @param maxUnacknowledged silent checks until a connection is closed if the other side does not acknowledge either
     * @param maxSilent silent checks until any other connection is closed
     * @param maxSilentWhenNew the same for a connection that has never received data
     * @param isUnacknowledged whether the other side does not acknowledge what was sent
     */
    DeadConnectionHandler(
            int maxUnacknowledged, int maxSilent, int maxSilentWhenNew, Predicate<Channel> isUnacknowledged) {
        this.maxUnacknowledged = maxUnacknowledged;
        this.maxSilent = maxSilent;
        this.maxSilentWhenNew = maxSilentWhenNew;
        this.isUnacknowledged = isUnacknowledged;
    }

    /**
     * For a connection that this side opened: it is replaced when it is needed again. It must end soon enough for the
     * holder of a lock to renew its session through another member.
     */
    static DeadConnectionHandler forOutgoing() {
        return new DeadConnectionHandler(2, 7, 60, DeadConnectionHandler::isUnacknowledged);
    }

    /** For a connection that the other side opened, and has to replace; it may have reasons to send little. */
    public static DeadConnectionHandler forAccepted() {
        return new DeadConnectionHandler(
                60, Integer.MAX_VALUE, Integer.MAX_VALUE, DeadConnectionHandler::isUnacknowledged);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        probeWhenIdle(context.channel());
        scheduleCheck(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        hasReceived = true;
        isNew = false;
        context.fireChannelRead(bytes);
    }

    /** Lets the system check that the other side still exists, also while nothing is sent. */
    private static void probeWhenIdle(Channel channel) {
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        if (channel instanceof EpollSocketChannel socket) {
            socket.config().setTcpKeepIdle(IDLE_SECONDS).setTcpKeepIntvl(PROBE_SECONDS);
        }
    }

    private void scheduleCheck(ChannelHandlerContext context) {
        var unused = context.executor().schedule(() -> check(context), CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void check(ChannelHandlerContext context) {
        Channel channel = context.channel();
        if (!channel.isOpen()) {
            return;
        }
        silentCount = hasReceived ? 0 : silentCount + 1;
        hasReceived = false;
        if (silentCount >= (isNew ? maxSilentWhenNew : maxSilent)
                || (silentCount >= maxUnacknowledged && isUnacknowledged.test(channel))) {
            LOG.debug("Disconnected, no data received: remote={}", channel.remoteAddress());
            OpenChannels.abort(channel);
        } else {
            scheduleCheck(context);
        }
    }

    private static boolean isUnacknowledged(Channel channel) {
        if (channel instanceof EpollSocketChannel socket) {
            EpollTcpInfo info = socket.tcpInfo();
            return info.retransmits() >= MIN_RETRANSMITS || info.probes() >= MIN_RETRANSMITS;
        }
        return false;
    }
}
