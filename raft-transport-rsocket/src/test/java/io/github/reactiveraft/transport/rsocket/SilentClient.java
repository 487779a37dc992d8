package io.github.reactiveraft.transport.rsocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.RequestResponseFrameCodec;
import io.rsocket.frame.SetupFrameCodec;
import io.rsocket.util.EmptyPayload;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A client that sends a setup frame, and other frames only when told to. */
public final class SilentClient {

    public static final int NEVER = Integer.MAX_VALUE;

    private static final ByteBufAllocator ALLOCATOR = ByteBufAllocator.DEFAULT;

    private SilentClient() {}

    /** Connects a client that asks to be disconnected after {@code lifetimeMillis} without keep-alives. */
    public static Socket connect(RSocketRaftTransport server, int lifetimeMillis) throws IOException {
        Endpoint endpoint = Endpoint.toReach(server.address());
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()));
        socket.setSoTimeout((int) Peers.SOON.toMillis());
        send(
                socket,
                SetupFrameCodec.encode(
                        ALLOCATOR,
                        false,
                        lifetimeMillis,
                        lifetimeMillis,
                        ClientRequest.SETUP_MIME,
                        "a/b",
                        EmptyPayload.INSTANCE));
        return socket;
    }

    /** Sends a keep-alive, and waits for its answer; ignores keep-alives of the server. */
    public static void keepAlive(Socket socket) throws IOException {
        send(socket, KeepAliveFrameCodec.encode(ALLOCATOR, true, 0, Unpooled.EMPTY_BUFFER));
        ByteBuf answer;
        do {
            answer = receive(socket);
            assertThat(FrameHeaderCodec.frameType(answer)).isEqualTo(FrameType.KEEPALIVE);
        } while (KeepAliveFrameCodec.respondFlag(answer));
    }

    /** Sends a connection's first request, and does not wait for its answer. */
    public static void ask(Socket socket, ClientRequest request) throws IOException {
        Payload payload = request.payload(ClientRequest.prefix(
                Peers.node("n1").cluster(), Peers.node("n1").group()));
        send(socket, RequestResponseFrameCodec.encodeReleasingPayload(ALLOCATOR, 1, payload));
    }

    private static ByteBuf receive(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] frame = new byte[in.readUnsignedByte() << 16 | in.readUnsignedShort()];
        in.readFully(frame);
        return Unpooled.wrappedBuffer(frame);
    }

    private static void send(Socket socket, ByteBuf frame) throws IOException {
        ByteBuf sent = ALLOCATOR.buffer().writeMedium(frame.readableBytes()).writeBytes(frame);
        frame.release();
        sent.readBytes(socket.getOutputStream(), sent.readableBytes());
        sent.release();
    }
}
