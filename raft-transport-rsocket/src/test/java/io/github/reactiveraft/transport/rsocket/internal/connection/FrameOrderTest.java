package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rsocket.RSocketErrorException;
import io.rsocket.exceptions.ConnectionErrorException;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.frame.RequestNFrameCodec;
import io.rsocket.internal.BaseDuplexConnection;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import reactor.core.publisher.Flux;
import reactor.netty.Connection;

/** A {@link FrameConnection} keeps the order of frames in each stream, as RSocket's own connection does. */
class FrameOrderTest {

    /** Without leak detection, which takes longer than all the rest. */
    private static final ByteBufAllocator ALLOCATOR = new UnpooledByteBufAllocator(false, true);

    private static final int SCRIPTS = 100;
    private static final int STEPS = 120;
    private static final int STREAMS = 5;

    /** RSocket's own connection, without a socket. */
    private static final class ReferenceConnection extends BaseDuplexConnection {

        private final List<ByteBuf> written = new ArrayList<>();

        private ReferenceConnection() {
            sender.subscribe(written::add);
        }

        @Override
        public void sendErrorAndClose(RSocketErrorException error) {
            sender.tryEmitFinal(ErrorFrameCodec.encode(ALLOCATOR, 0, error));
        }

        @Override
        public Flux<ByteBuf> receive() {
            return Flux.never();
        }

        @Override
        public ByteBufAllocator alloc() {
            return ALLOCATOR;
        }

        @Override
        public SocketAddress remoteAddress() {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void doOnClose() {
            onClose.tryEmitEmpty();
        }
    }

    /** A socket that is not writable any more after a number of messages. */
    private static final class Valve extends ChannelOutboundHandlerAdapter {

        private int writableCount;

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            writableCount--;
            set(context.channel().unsafe().outboundBuffer() != null && writableCount > 0, context);
            var unused = context.write(message, promise);
        }

        private static void set(boolean isOpen, ChannelHandlerContext context) {
            context.channel().unsafe().outboundBuffer().setUserDefinedWritability(1, isOpen);
        }

        private void open(int messages, EmbeddedChannel channel) {
            writableCount = messages;
            set(messages > 0, channel.pipeline().context(this));
            channel.runPendingTasks();
        }
    }

    private final RandomGeneratorFactory<RandomGenerator> generators = RandomGeneratorFactory.of("L64X128MixRandom");

    @Test
    @EnabledForJreRange(maxVersion = 23, disabledReason = "The reference, from rsocket-java, needs Unsafe")
    void theFramesOfAStreamKeepTheirOrder() {
        for (int seed = 1; seed <= SCRIPTS; seed++) {
            ReferenceConnection expected = new ReferenceConnection();
            Valve valve = new Valve();
            EmbeddedChannel channel = new EmbeddedChannel(valve);
            channel.config().setAllocator(ALLOCATOR);
            FrameConnection connection =
                    FrameConnection.accepted(Connection.from(channel), 1024 * 1024, MemoryBudget.unlimited());

            play(
                    generators.create(seed),
                    frame -> {
                        int stream = FrameHeaderCodec.streamId(frame);
                        expected.sendFrame(stream, frame.copy());
                        connection.sendFrame(stream, frame);
                    },
                    messages -> valve.open(messages, channel));
            expected.sendErrorAndClose(new ConnectionErrorException("over"));
            connection.sendErrorAndClose(new ConnectionErrorException("over"));
            valve.open(Integer.MAX_VALUE, channel);

            assertThat(byStream(written(channel))).as("seed %d", seed).isEqualTo(byStream(expected.written));
        }
    }

    private interface Sending {
        void send(ByteBuf frame);
    }

    private interface Socket {
        void setWritable(int messages);
    }

    /** Sends small and fragmented payloads, keep-alives, demand and cancels, on several streams at once. */
    private static void play(RandomGenerator random, Sending sending, Socket socket) {
        int[] fragmentsLeft = new int[STREAMS];
        for (int step = 0; step < STEPS; step++) {
            int index = random.nextInt(STREAMS);
            int stream = 2 * index + 1;
            switch (random.nextInt(10)) {
                case 0 -> socket.setWritable(random.nextInt(8));
                case 1 -> sending.send(KeepAliveFrameCodec.encode(ALLOCATOR, true, step, ALLOCATOR.buffer(0)));
                case 2 -> sending.send(RequestNFrameCodec.encode(ALLOCATOR, stream, step + 1));
                case 3 -> {
                    sending.send(CancelFrameCodec.encode(ALLOCATOR, stream));
                    fragmentsLeft[index] = 0;
                }
                default -> {
                    if (fragmentsLeft[index] == 0 && random.nextInt(4) == 0) {
                        fragmentsLeft[index] = random.nextInt(2, 7);
                    }
                    fragmentsLeft[index] = Math.max(0, fragmentsLeft[index] - 1);
                    int length = random.nextInt(4) == 0 ? random.nextInt(1_000, 5_000) : random.nextInt(200);
                    sending.send(payload(stream, fragmentsLeft[index] > 0, step, length));
                }
            }
        }
    }

    private static ByteBuf payload(int stream, boolean hasMore, int number, int length) {
        ByteBuf data = ALLOCATOR.buffer().writeInt(number).writeZero(length);
        return PayloadFrameCodec.encode(ALLOCATOR, stream, hasMore, false, true, null, data);
    }

    private static List<ByteBuf> written(EmbeddedChannel channel) {
        ByteBuf all = ALLOCATOR.buffer();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            all.writeBytes(part);
            part.release();
        }
        List<ByteBuf> frames = new ArrayList<>();
        while (all.isReadable()) {
            frames.add(all.readBytes(all.readUnsignedMedium()));
        }
        all.release();
        return frames;
    }

    private static Map<Integer, List<ByteBuf>> byStream(List<ByteBuf> frames) {
        Map<Integer, List<ByteBuf>> streams = new TreeMap<>();
        for (ByteBuf frame : frames) {
            streams.computeIfAbsent(FrameHeaderCodec.streamId(frame), first -> new ArrayList<>())
                    .add(Unpooled.wrappedBuffer(ByteBufUtil.getBytes(frame)));
            frame.release();
        }
        return Collections.unmodifiableMap(streams);
    }
}
