package io.github.reactiveraft.system.security;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import reactor.netty.tcp.TcpClient;

/** Delays the TLS handshake of a connection by more than the default connect timeout. */
final class LateStart extends ChannelInboundHandlerAdapter {

    static TcpClient addTo(TcpClient tcp) {
        return tcp.doOnChannelInit(
                (observer, channel, remote) -> channel.pipeline().addFirst(new LateStart()));
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        var unused = context.executor().schedule(context::fireChannelActive, 1_100, TimeUnit.MILLISECONDS);
    }
}
