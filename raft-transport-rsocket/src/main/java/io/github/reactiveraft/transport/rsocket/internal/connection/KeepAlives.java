package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends and answers the keep-alives of a connection on its event loop. RSocket would send them from
 * {@code Schedulers.parallel()}, which the application may keep busy or replace, and would judge them by the wall
 * clock. So RSocket is told an interval of 0, which turns its own off, while the setup frame on the wire has the true
 * one. {@link DeadConnectionHandler} closes dead connections.
 */
final class KeepAlives {

    /** Offset in a setup frame: after stream id, type and flags, and version. */
    private static final int INTERVAL_AT = 4 + 2 + 4;

    private static final int SETUP_TIMEOUT_SECONDS = 10;

    private final Channel channel;
    private final Consumer<ByteBuf> sender;
    private volatile @Nullable Future<?> timer;
    private boolean hasReceived;

    KeepAlives(Channel channel, Consumer<ByteBuf> sender) {
        this.channel = channel;
        this.sender = sender;
    }

    /** Closes an accepted connection unless its first frame comes in time. */
    void awaitSetup() {
        Runnable close = () -> {
            var unused = channel.close();
        };
        use(channel.eventLoop().schedule(close, SETUP_TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    /** Sees each frame of stream 0 before it is sent; from any thread. */
    void sending(ByteBuf frame) {
        if (isSetup(frame)) {
            frame.setInt(frame.readerIndex() + INTERVAL_AT, DeadConnectionHandler.KEEP_ALIVE_MILLIS);
            sendEvery(DeadConnectionHandler.KEEP_ALIVE_MILLIS);
        }
    }

    /** Sees each frame before RSocket does; on the event loop. */
    void received(ByteBuf frame, boolean isAccepted) {
        if (isAccepted && !hasReceived) {
            hasReceived = true;
            stop();
            if (isSetup(frame)) {
                sendEvery(frame.getInt(frame.readerIndex() + INTERVAL_AT));
                frame.setInt(frame.readerIndex() + INTERVAL_AT, 0);
            }
        } else if (isKeepAlive(frame) && KeepAliveFrameCodec.respondFlag(frame)) {
            send(false, Unpooled.copiedBuffer(KeepAliveFrameCodec.data(frame)));
        }
    }

    private static boolean isSetup(ByteBuf frame) {
        return frame.readableBytes() >= INTERVAL_AT + Integer.BYTES && isOfConnection(frame, FrameType.SETUP);
    }

    private static boolean isKeepAlive(ByteBuf frame) {
        return frame.readableBytes() >= FrameHeaderCodec.size() + Long.BYTES
                && isOfConnection(frame, FrameType.KEEPALIVE);
    }

    private static boolean isOfConnection(ByteBuf frame, FrameType type) {
        return FrameHeaderCodec.streamId(frame) == 0 && FrameHeaderCodec.frameType(frame) == type;
    }

    private void sendEvery(int millis) {
        if (millis > 0 && channel.isOpen()) {
            use(channel.eventLoop()
                    .scheduleWithFixedDelay(
                            () -> send(true, Unpooled.EMPTY_BUFFER), millis, millis, TimeUnit.MILLISECONDS));
        }
    }

    private void send(boolean wantsAnswer, ByteBuf data) {
        sender.accept(KeepAliveFrameCodec.encode(channel.alloc(), wantsAnswer, 0, data));
    }

    private void use(Future<?> next) {
        timer = next;
        if (!channel.isOpen()) {
            stop();
        }
    }

    /** To be called when the connection is closed. */
    void stop() {
        Future<?> current = timer;
        if (current != null) {
            current.cancel(false);
        }
    }
}
