package io.github.reactiveraft.examples.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Limits the time from a request's first byte to its last on one connection; then the answer is 408. Works on raw
 * bytes, because HTTP handlers see a request only once its headers are complete.
 */
final class RequestReadTimeout extends ChannelInboundHandlerAdapter {

    private static final byte[] TIMEOUT_ANSWER =
            "HTTP/1.1 408 Request Timeout\r\ncontent-length: 0\r\nconnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII);

    private static final AttributeKey<RequestReadTimeout> KEY =
            AttributeKey.valueOf(RequestReadTimeout.class, "connection");

    private final ConnectionLimit connections;
    private final Channel channel;
    private final Duration timeout;

    /** Ends the wait for the rest of a request; null while none is being received. */
    private @Nullable Future<?> deadline;

    private boolean wasRefused;

    RequestReadTimeout(ConnectionLimit connections, Channel channel, Duration timeout) {
        this.connections = connections;
        this.channel = channel;
        this.timeout = timeout;
        channel.attr(KEY).set(this);
    }

    /**
     * The connection of a request. Call it before the answer: afterwards the request no longer knows its connection.
     */
    static RequestReadTimeout of(HttpServerRequest request) {
        AtomicReference<@Nullable RequestReadTimeout> sender = new AtomicReference<>();
        request.withConnection(
                connection -> sender.set(connection.channel().attr(KEY).get()));
        return Objects.requireNonNull(sender.get());
    }

    /** The request is complete or refused, and now waits for its answer. */
    void requestReceived() {
        cancelDeadline();
        connections.answering(this);
    }

    /** False if the connection was closed, which may make an incomplete body look complete. */
    boolean isOpen() {
        return channel.isActive();
    }

    /** Lets the request wait for the cluster; false if too many do already. */
    boolean admit() {
        wasRefused = connections.isOverloaded();
        return !wasRefused;
    }

    void answered() {
        connections.answered(this, wasRefused);
        wasRefused = false;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (deadline == null && connections.requestBegins(this)) {
            deadline = channel.eventLoop().schedule(this::close, timeout.toNanos(), TimeUnit.NANOSECONDS);
        }
        context.fireChannelRead(message);
    }

    /** Closes the connection; answers 408 first if a request has begun. */
    void close() {
        if (deadline != null) {
            var unused = channel.pipeline().context(this).writeAndFlush(Unpooled.wrappedBuffer(TIMEOUT_ANSWER));
        }
        var unused = channel.close();
    }

    void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }
}
