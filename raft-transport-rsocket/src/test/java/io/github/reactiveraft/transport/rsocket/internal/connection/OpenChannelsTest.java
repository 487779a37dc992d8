package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.Peers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.PayloadFrameCodec;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.netty.tcp.TcpClient;

class OpenChannelsTest {

    private static final ByteBufAllocator ALLOCATOR = ByteBufAllocator.DEFAULT;
    private static final int FRAGMENT_BYTES = 64 * 1024;
    private static final int FRAGMENT_COUNT = 64;
    /** More turns of the event loop than it needs to write all that the socket takes. */
    private static final int TURNS = 1_000;

    private final EventLoops loops = EventLoops.own("channels-test", 1);
    private final OpenChannels channels = new OpenChannels();

    @AfterEach
    void close() {
        channels.close().then(loops.disposeLater()).block(Peers.SOON);
    }

    private FrameConnection connect(int port) {
        return FrameConnection.outgoing(
                TcpClient.newConnection()
                        .runOn(loops.resources())
                        .host("127.0.0.1")
                        .port(port)
                        .doOnChannelInit((observer, channel, remote) -> channels.add(channel))
                        .connectNow(Peers.SOON),
                FRAGMENT_BYTES);
    }

    /** The receiver is slow, and no frame can overtake data that the system has buffered. */
    @Test
    void urgentFrameOvertakesMostOfALargePayload() throws IOException {
        try (ServerSocket server = new ServerSocket()) {
            server.setReceiveBufferSize(FRAGMENT_BYTES);
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            FrameConnection connection = connect(server.getLocalPort());
            try (Socket slow = server.accept()) {
                slow.setSoTimeout((int) Peers.SOON.toMillis());
                for (int i = 0; i < FRAGMENT_COUNT; i++) {
                    ByteBuf fragment = ALLOCATOR.buffer(FRAGMENT_BYTES).writeZero(FRAGMENT_BYTES - 100);
                    connection.sendFrame(1, PayloadFrameCodec.encode(ALLOCATOR, 1, true, false, true, null, fragment));
                }
                for (int i = 0; i < TURNS; i++) {
                    loops.first().submit(() -> {}).syncUninterruptibly();
                }

                connection.sendFrame(0, KeepAliveFrameCodec.encode(ALLOCATOR, true, 0, Unpooled.EMPTY_BUFFER));

                assertThat(byteCountBeforeKeepAlive(slow)).isLessThan(FRAGMENT_COUNT * FRAGMENT_BYTES / 4);
            }
        }
    }

    private static int byteCountBeforeKeepAlive(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        int byteCount = 0;
        while (true) {
            byte[] frame = new byte[in.readUnsignedByte() << 16 | in.readUnsignedShort()];
            in.readFully(frame);
            if (FrameHeaderCodec.frameType(Unpooled.wrappedBuffer(frame)) == FrameType.KEEPALIVE) {
                return byteCount;
            }
            byteCount += frame.length;
        }
    }
}
