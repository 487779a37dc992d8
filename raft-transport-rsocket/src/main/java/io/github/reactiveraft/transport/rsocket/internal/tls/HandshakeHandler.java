package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after an accepted connection until its caller is admitted. It starts TLS if the first byte asks for that, so
 * that one port serves a cluster on its way to TLS, and a plain caller can be told what is wrong. It also limits the
 * time and the bytes that a stranger gets.
 */
final class HandshakeHandler extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(HandshakeHandler.class);

    /** As the start of a plain frame, it would mean more than a megabyte: no setup frame is that long. */
    private static final byte TLS_HANDSHAKE = 22;

    private static final int MAX_BYTES = 128 * 1024;
    private static final int MAX_SECONDS = 10;

    private final TlsReloader watch;
    private final DenialLog denials;
    private @Nullable Future<?> deadline;
    private String peer = "";
    private boolean hasBegun;
    private boolean hasFailed;
    private long byteCount;

    HandshakeHandler(TlsReloader watch, DenialLog denials) {
        this.watch = watch;
        this.denials = denials;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        peer = DenialLog.host(context.channel());
        deadline = context.executor().schedule(() -> close(context), MAX_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    /** Held back at first; Reactor Netty signals it again after the handshake. */
    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (hasBegun) {
            context.fireChannelActive();
        } else {
            context.read();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!hasBegun) {
            hasBegun = true;
            if (bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE) {
                watch.current().server().addSslHandler(context.channel(), null, false);
                context.pipeline().fireChannelRead(bytes);
                return;
            }
            context.fireChannelActive();
        }
        if (byteCount > MAX_BYTES) {
            bytes.release();
            fail(context, "More than " + MAX_BYTES + " bytes came before the caller was admitted");
        } else {
            byteCount += bytes.readableBytes();
            context.fireChannelRead(bytes);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (!hasBegun) {
            context.read();
        }
        context.fireChannelReadComplete();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable error) {
        if (error instanceof SSLException || error.getCause() instanceof SSLException) {
            fail(context, "No TLS 1.3 handshake: check the caller's version and CAs (" + error + ")");
        } else {
            LOG.debug("Disconnected before the caller was admitted: remote={}", peer, error);
            close(context);
        }
    }

    private void fail(ChannelHandlerContext context, String message) {
        if (!hasFailed) {
            hasFailed = true;
            denials.add(peer, new Denied(Reason.HANDSHAKE_FAILED, message));
        }
        close(context);
    }

    private static void close(ChannelHandlerContext context) {
        var unused = context.close();
    }
}
