package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.FutureMono;

/**
 * All open connections, accepted or outgoing: RSocket forgets the accepted ones when its listener is closed. There are
 * at most as many as open sockets.
 */
public final class OpenChannels {

    private static final int UNSENT_BYTES = 32 * 1024;

    /** The send buffer if the system cannot limit unsent data alone. It is larger, as data in flight counts too. */
    private static final int SEND_BUFFER_BYTES = 256 * 1024;

    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    /**
     * Registers a new connection until it closes; called on its event loop before anything is read. Also limits how
     * much unsent data the system buffers, because urgent frames cannot overtake it there. Where the system can tell,
     * data in flight does not count, so a fast connection stays fast.
     */
    public void add(Channel channel) {
        if (channel instanceof SocketChannel && !limitsUnsent(channel)) {
            channel.config().setOption(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES);
        }
        open.add(channel);
        channel.closeFuture().addListener(closed -> open.remove(channel));
        if (isClosed) {
            var unused = channel.close();
        }
    }

    private static boolean limitsUnsent(Channel channel) {
        try {
            return channel instanceof EpollSocketChannel
                    && channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, (long) UNSENT_BYTES);
        } catch (ChannelException unknownToKernel) {
            return false;
        }
    }

    /** Closes a connection at once: drops unsent data, and sends no close message, which would not arrive. */
    static void abort(Channel channel) {
        if (channel instanceof SocketChannel) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
        channel.unsafe().close(channel.unsafe().voidPromise());
    }

    /** Closes all connections, also future ones; completes when the present ones are closed. */
    public Mono<Void> close() {
        return Mono.defer(() -> {
            isClosed = true;
            return Flux.fromIterable(open)
                    .flatMap(channel -> FutureMono.deferFuture(channel::close).onErrorComplete())
                    .then();
        });
    }
}
