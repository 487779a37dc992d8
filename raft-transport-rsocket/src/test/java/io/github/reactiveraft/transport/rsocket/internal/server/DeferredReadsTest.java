package io.github.reactiveraft.transport.rsocket.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each read is known by its length. */
class DeferredReadsTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<Object> seen = new ArrayList<>();
    private Runnable onRead = () -> {};
    private boolean isMember;

    private final class Recorder extends SimpleChannelInboundHandler<ByteBuf> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            seen.add(bytes.readableBytes());
            onRead.run();
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            seen.add("complete");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            seen.add("error");
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            seen.add("closed");
        }
    }

    @BeforeEach
    void connect() {
        // Or this channel would run its tasks whenever a read is complete.
        channel.config().setAutoRead(false);
        DeferredReads.Backlog backlog = new DeferredReads.Backlog(channel.eventLoop());
        channel.pipeline().addLast(new DeferredReads(backlog, () -> isMember), new Recorder());
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @Test
    void readsOfAClientWaitForTheirTurn() {
        read(1);
        read(2);
        channel.pipeline().fireChannelReadComplete();
        assertThat(seen).isEmpty();

        channel.runPendingTasks();

        assertThat(seen).containsExactly(1, 2, "complete");
    }

    @Test
    void readsOfAMemberNeitherWaitNorOvertake() {
        read(1);
        isMember = true;

        read(2);

        assertThat(seen).containsExactly(1, "complete", 2);
    }

    @Test
    void readsBeyondTheLimitDoNotWait() {
        read(1);
        read(DeferredReads.MAX_BYTES);
        assertThat(seen).containsExactly(1, DeferredReads.MAX_BYTES, "complete");

        read(2);

        assertThat(seen).as("there is room again").doesNotContain(2);
    }

    @Test
    void readsComeBeforeAnErrorAndBeforeTheEnd() {
        read(1);
        channel.pipeline().fireExceptionCaught(new IOException("Connection reset"));
        read(2);
        channel.pipeline().fireChannelInactive();

        assertThat(seen).containsExactly(1, "complete", "error", 2, "complete", "closed");
    }

    @Test
    void theOldestConnectionAndTheOldestReadTakeTurns() {
        DeferredReads.Backlog backlog = new DeferredReads.Backlog(channel.eventLoop());
        List<EmbeddedChannel> byAge = Stream.generate(
                        () -> new EmbeddedChannel(new DeferredReads(backlog, () -> false), new Recorder()))
                .limit(6)
                .toList();

        for (int number = 6; number > 0; number--) {
            byAge.get(number - 1).pipeline().fireChannelRead(Unpooled.wrappedBuffer(new byte[number]));
        }
        channel.runPendingTasks();

        assertThat(seen).filteredOn(Integer.class::isInstance).containsExactly(6, 1, 5, 2, 4, 3);
        byAge.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    /** As for TLS, whose handshake is the longest work of all. */
    @Test
    void handlerThatTheFirstBytesAddSeesEachLaterReadOnceAndInItsTurn() {
        onRead = () -> {
            onRead = () -> {};
            channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext context, Object bytes) {
                    seen.add("decrypted");
                    context.fireChannelRead(bytes);
                }
            });
        };
        read(1);
        read(2);
        channel.runPendingTasks();

        read(3);
        assertThat(seen).containsExactly(1, "decrypted", 2, "complete");
        channel.runPendingTasks();

        assertThat(seen).containsExactly(1, "decrypted", 2, "complete", "decrypted", 3, "complete");
    }

    private void read(int length) {
        channel.pipeline().fireChannelRead(Unpooled.wrappedBuffer(new byte[length]));
    }
}
