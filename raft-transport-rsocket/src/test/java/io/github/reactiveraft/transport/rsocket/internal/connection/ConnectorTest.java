package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.Peers;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.Disposables;

class ConnectorTest {

    @Test
    void cancelWhileTheSetupFrameIsMadeLeavesNoBufferAndNoConnection() throws IOException {
        EventLoops loops = EventLoops.own("connector-test", 1);
        Disposable.Swap attempt = Disposables.swap();
        CancellingAllocator allocator = new CancellingAllocator(attempt);
        Connector connector = new Connector(
                loops, new OpenChannels(), tcp -> tcp.option(ChannelOption.ALLOCATOR, allocator), 4096, 1024);

        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getAllByName("127.0.0.1")[0])) {
            Endpoint endpoint = Endpoint.toReach("127.0.0.1:" + server.getLocalPort());
            // On the loop, so that the connection cannot be there before the attempt is known.
            loops.first()
                    .execute(() -> attempt.update(connector
                            .connect(endpoint, "text/plain", null, false)
                            .subscribe()));
            try (Socket accepted = server.accept()) {
                accepted.setSoTimeout((int) Peers.SOON.toMillis());
                accepted.getInputStream().readAllBytes();
            }
        } finally {
            loops.disposeLater().block(Peers.SOON);
        }

        assertThat(allocator.buffers).isNotEmpty().allMatch(buffer -> buffer.refCnt() == 0);
    }

    private static final class CancellingAllocator extends AbstractByteBufAllocator {

        private final List<ByteBuf> buffers = new CopyOnWriteArrayList<>();
        private final Disposable attempt;

        CancellingAllocator(Disposable attempt) {
            this.attempt = attempt;
        }

        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            return newDirectBuffer(initialCapacity, maxCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            attempt.dispose();
            ByteBuf buffer = Unpooled.directBuffer(initialCapacity, maxCapacity);
            buffers.add(buffer);
            return buffer;
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    }
}
