package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.Quiet;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.local.LocalChannel;
import io.netty.util.ReferenceCountUtil;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.PayloadFrameCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class FrameWriterTest {

    private static final ByteBufAllocator ALLOCATOR = ByteBufAllocator.DEFAULT;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final AtomicInteger changes = new AtomicInteger();
    private final MemoryBudget budget = MemoryBudget.unlimited();
    private final FrameWriter writer = new FrameWriter(channel, budget, 20_000, changes::incrementAndGet);

    /** Accepts all writes. */
    private static final class Sink extends ChannelOutboundHandlerAdapter {

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            ReferenceCountUtil.release(message);
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            // Nothing is left to be written.
        }
    }

    /** Accepts one message at a time, and the next as soon as that is flushed. */
    private static final class FastSocket extends ChannelOutboundHandlerAdapter {

        private final Runnable onWritable;

        private FastSocket(Runnable onWritable) {
            this.onWritable = onWritable;
        }

        private static void setWritable(Channel channel, boolean isWritable) {
            channel.unsafe().outboundBuffer().setUserDefinedWritability(1, isWritable);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            setWritable(context.channel(), false);
            ReferenceCountUtil.release(message);
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            setWritable(context.channel(), true);
            onWritable.run();
        }
    }

    private static ByteBuf frame(int stream, int length, boolean hasMore) {
        ByteBuf data = ALLOCATOR.buffer(length).writeZero(length);
        return PayloadFrameCodec.encode(ALLOCATOR, stream, hasMore, !hasMore, true, null, data);
    }

    private static ByteBuf fragment(int stream, int length) {
        return frame(stream, length, true);
    }

    private static ByteBuf whole(int stream, int length) {
        return frame(stream, length, false);
    }

    /** The streams of all frames written so far, in order. */
    private List<Integer> written() {
        channel.runPendingTasks();
        ByteBuf all = ALLOCATOR.buffer();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            all.writeBytes(part);
            part.release();
        }
        List<Integer> streams = new ArrayList<>();
        while (all.isReadable()) {
            ByteBuf frame = all.readSlice(all.readUnsignedMedium());
            streams.add(frame.readInt());
        }
        all.release();
        return streams;
    }

    private void setWritable(boolean isWritable) {
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, isWritable);
        writer.signal();
        channel.runPendingTasks();
    }

    @Test
    void framesKeepTheirOrder() {
        writer.send(whole(1, 10));
        writer.send(whole(3, 10));
        writer.send(whole(1, 10));

        assertThat(written()).containsExactly(1, 3, 1);
        assertThat(writer.queuedBytes()).isZero();
    }

    @Test
    void smallAndLargeFramesKeepTheirOrder() {
        for (int stream = 1; stream < 200; stream += 2) {
            writer.send(whole(stream, stream % 3 == 0 ? 3 : 90));
        }
        writer.send(whole(201, 3_000));
        writer.send(whole(203, 3));
        writer.send(whole(205, 1_100));
        writer.send(whole(207, 1_100));

        assertThat(written())
                .isEqualTo(IntStream.range(0, 104).map(i -> 2 * i + 1).boxed().toList());
    }

    /** Such as heartbeats while a large command is sent, however fast the socket takes it. */
    @Test
    void timersRunWhileALargePayloadIsWritten() throws Exception {
        DefaultEventLoop loop = new DefaultEventLoop();
        Channel open = new LocalChannel();
        loop.register(open).await();
        FrameWriter large = new FrameWriter(open, budget, Long.MAX_VALUE, () -> {});
        open.pipeline().addLast(new FastSocket(large::signal));
        List<ByteBuf> fragments =
                IntStream.range(0, 40).mapToObj(i -> fragment(1, 64 * 1024)).toList();
        CompletableFuture<Long> unsentBytes = new CompletableFuture<>();

        loop.execute(() -> {
            fragments.forEach(large::send);
            var unused = loop.schedule(() -> unsentBytes.complete(large.queuedBytes()), 0, TimeUnit.NANOSECONDS);
        });

        assertThat(unsentBytes.get()).isPositive();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).await();
        assertThat(fragments).allMatch(frame -> frame.refCnt() == 0);
    }

    @Test
    void framesWaitUntilTheSocketIsWritable() {
        setWritable(false);
        writer.send(whole(1, 100));
        writer.send(whole(3, 100));

        assertThat(written()).isEmpty();
        assertThat(writer.queuedBytes()).isGreaterThanOrEqualTo(200);

        setWritable(true);
        assertThat(written()).containsExactly(1, 3);
        assertThat(writer.queuedBytes()).isZero();
    }

    @Test
    void fragmentsAlternateWithOtherFrames() {
        setWritable(false);
        writer.send(fragment(1, 1000));
        writer.send(fragment(1, 1000));
        writer.send(fragment(1, 1000));
        writer.send(whole(1, 20));
        for (int stream = 3; stream <= 11; stream += 2) {
            writer.send(whole(stream, 600));
        }

        setWritable(true);
        assertThat(written()).containsExactly(3, 5, 1, 7, 9, 1, 11, 1, 1);
    }

    @Test
    void frameAfterAFragmentedPayloadStaysBehindIt() {
        setWritable(false);
        writer.send(fragment(1, 1000));
        writer.send(CancelFrameCodec.encode(ALLOCATOR, 1));
        writer.send(whole(3, 20));

        setWritable(true);
        assertThat(written()).containsExactly(3, 1, 1);
    }

    @Test
    void fragmentedPayloadsAreSentOneAfterTheOther() {
        setWritable(false);
        writer.send(fragment(1, 1000));
        writer.send(fragment(3, 1000));
        writer.send(fragment(1, 1000));
        writer.send(fragment(3, 1000));

        setWritable(true);
        assertThat(written()).containsExactly(1, 1, 3, 3);
    }

    @Test
    void keepAlivesComeFirst() {
        setWritable(false);
        writer.send(fragment(1, 1000));
        writer.send(whole(3, 20));
        writer.send(KeepAliveFrameCodec.encode(ALLOCATOR, true, 0, ALLOCATOR.buffer(0)));

        setWritable(true);
        assertThat(written()).containsExactly(0, 3, 1);
    }

    @Test
    void lastFrameIsSentAfterAllOthersAndClosesTheConnection() {
        setWritable(false);
        writer.send(whole(1, 20));
        writer.send(fragment(3, 20));
        writer.sendLast(whole(0, 5));
        ByteBuf late = whole(5, 20);
        writer.send(late);

        setWritable(true);
        assertThat(written()).containsExactly(1, 3, 0);
        assertThat(channel.isOpen()).isFalse();
        assertThat(late.refCnt()).isZero();
    }

    @Test
    void framesAreReleasedWhenTheConnectionIsClosed() {
        setWritable(false);
        List<ByteBuf> frames =
                List.of(whole(0, 5), whole(1, 10), fragment(3, 10), fragment(5, 10), whole(7, 10), whole(9, 10));
        frames.subList(0, 4).forEach(writer::send);
        channel.runPendingTasks();
        var unused = channel.close();
        writer.send(frames.get(4));
        channel.runPendingTasks();
        writer.send(frames.get(5));
        channel.runPendingTasks();

        assertThat(frames).allMatch(frame -> frame.refCnt() == 0);
        assertThat(writer.queuedBytes()).isZero();
    }

    @Test
    void slowReaderIsDisconnected() {
        Quiet quiet = Quiet.about(FrameWriter.class);
        setWritable(false);
        List<ByteBuf> frames = Arrays.asList(whole(1, 12_000), whole(3, 12_000), whole(5, 10));
        frames.forEach(writer::send);
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
        assertThat(frames).allMatch(frame -> frame.refCnt() == 0);
        quiet.close();
    }

    @Test
    void failedWriteClosesTheConnectionAndReleasesItsFrames() {
        Quiet quiet = Quiet.about(FrameWriter.class);
        List<ByteBuf> frames = List.of(whole(1, 10), fragment(3, 10));
        channel.config().setAllocator(new PooledByteBufAllocator() {
            @Override
            public ByteBuf buffer() {
                throw new OutOfMemoryError("for a test");
            }

            @Override
            public ByteBuf buffer(int capacity) {
                throw new OutOfMemoryError("for a test");
            }
        });
        frames.forEach(writer::send);
        channel.runPendingTasks();
        ByteBuf late = whole(5, 10);
        writer.send(late);

        assertThat(channel.isOpen()).isFalse();
        assertThat(frames).allMatch(frame -> frame.refCnt() == 0);
        assertThat(late.refCnt()).isZero();
        quiet.close();
    }

    @Test
    void shrinkingQueueIsReported() {
        setWritable(false);
        writer.send(whole(1, 10));
        channel.runPendingTasks();
        int before = changes.get();

        setWritable(true);
        assertThat(changes.get()).isGreaterThan(before);
        written();
    }

    /** Other threads send while the connection closes and then its event loop ends. */
    @Test
    void framesAreReleasedWhileTheEventLoopEnds() throws InterruptedException {
        for (int round = 0; round < 200; round++) {
            DefaultEventLoop loop = new DefaultEventLoop();
            Channel open = new LocalChannel();
            open.pipeline().addLast(new Sink());
            loop.register(open).await();
            FrameWriter ending = new FrameWriter(open, budget, Long.MAX_VALUE, () -> {});
            Queue<ByteBuf> sent = new ConcurrentLinkedQueue<>();
            CountDownLatch started = new CountDownLatch(2);
            Runnable sender = () -> {
                for (int i = 0; i < 200; i++) {
                    ByteBuf frame = whole(1 + 2 * (i % 5), 8);
                    sent.add(frame);
                    ending.send(frame);
                    if (i == 20) {
                        started.countDown();
                    }
                }
            };
            List<Thread> senders = List.of(new Thread(sender), new Thread(sender));
            senders.forEach(Thread::start);
            started.await();
            open.close().addListener(closed -> ending.signal());
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).await();
            for (Thread thread : senders) {
                thread.join();
            }
            ending.signal();

            assertThat(sent).hasSize(400).allMatch(frame -> frame.refCnt() == 0);
        }
    }
}
