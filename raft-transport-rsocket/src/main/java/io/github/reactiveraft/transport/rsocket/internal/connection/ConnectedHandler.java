package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Reports that TCP has connected, which may be long before the TLS handshake is done; then removes itself. */
final class ConnectedHandler extends ChannelInboundHandlerAdapter {

    private final Runnable onConnected;

    ConnectedHandler(Runnable onConnected) {
        this.onConnected = onConnected;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        onConnected.run();
        context.fireChannelActive();
        context.pipeline().remove(this);
    }
}
