package io.github.reactiveraft.transport.rsocket.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Each connection is known by its name, which it sends first. */
class WaitingRoomTest {

    private static final int CROWD = WaitingRoom.MAX_WITHOUT_PAUSE + 2;

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final Queue<Runnable> afterReads = new ArrayDeque<>();
    private final WaitingRoom room = new WaitingRoom(time, afterReads::add);
    private final List<EmbeddedChannel> channels = new ArrayList<>();
    private final List<String> admitted = new ArrayList<>();
    private final List<String> seen = new ArrayList<>();
    private int readCount;

    private final class Recorder extends ChannelDuplexHandler {

        @Override
        public void channelActive(ChannelHandlerContext context) {
            seen.add("active");
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            seen.add(bytes.toString(StandardCharsets.US_ASCII));
            bytes.release();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            seen.add("closed");
        }
    }

    private final class ReadCounter extends ChannelOutboundHandlerAdapter {

        @Override
        public void read(ChannelHandlerContext context) {
            readCount++;
        }
    }

    @AfterEach
    void close() {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void aFewClientsFollowEachOtherWithoutAPause() {
        startClients(3);
        assertThat(admitted).containsExactly("0");

        serveFor(Duration.ofSeconds(1));

        assertThat(admitted).containsExactly("0", "1");
    }

    @Test
    void aCrowdGetsAFifthOfTheTime() {
        startClients(CROWD);

        serveFor(Duration.ofMillis(100));
        time.advanceTimeBy(Duration.ofMillis(399));
        assertThat(admitted).containsExactly("0");

        time.advanceTimeBy(Duration.ofMillis(1));
        assertThat(admitted).containsExactly("0", "1");
    }

    @Test
    void aStallOfTheNodeDoesNotShutTheCrowdOutForLong() {
        startClients(CROWD);

        serveFor(Duration.ofSeconds(15));
        time.advanceTimeBy(WaitingRoom.LONGEST_PAUSE);

        assertThat(admitted).containsExactly("0", "1");
    }

    @Test
    void othersPassTheCrowd() {
        startClients(CROWD);

        send(connect("member"), "setup");

        assertThat(admitted).containsExactly("0", "member");
    }

    @Test
    void nothingIsDoneForAClientThatHasLeft() {
        startClients(4);
        seen.clear();

        channels.get(1).pipeline().fireExceptionCaught(new IOException("Connection reset"));
        var unused = channels.get(2).close();
        serveFor(Duration.ZERO);

        assertThat(admitted).containsExactly("0", "3");
        assertThat(seen).containsExactly("active", "3 " + WireFormat.STARTING_MARK);
    }

    @Test
    void everythingThatAClientHasSentWhileItWaitedIsHandled() {
        startClients(2);
        seen.clear();

        send(channels.get(1), " request");
        time.advanceTimeBy(WaitingRoom.LONGEST_WAIT.minusMillis(1));
        serveFor(Duration.ZERO);
        send(channels.get(1), "later");

        assertThat(seen).containsExactly("active", "1 " + WireFormat.STARTING_MARK + " request", "later");
    }

    @Test
    void aWaitingClientGetsLittleMemory() {
        startClients(2);
        readCount = 0;

        send(channels.get(1), "keep-alive");
        assertThat(readCount).isOne();

        send(channels.get(1), "x".repeat(WaitingRoom.MAX_BYTES));
        assertThat(readCount).isOne();
    }

    @Test
    void noTurnGoesToAClientThatIsAboutToGiveUp() {
        startClients(2);

        serveFor(WaitingRoom.LONGEST_WAIT);

        assertThat(channels).extracting(EmbeddedChannel::isOpen).containsExactly(true, false);
        assertThat(admitted).containsExactly("0");
    }

    @Test
    void aSilentConnectionIsClosed() {
        EmbeddedChannel silent = connect("silent");

        time.advanceTimeBy(WaitingRoom.FIRST_BYTES_TIMEOUT);

        assertThat(silent.isOpen()).isFalse();
        assertThat(seen).isEmpty();
    }

    private void startClients(int count) {
        for (int i = 0; i < count; i++) {
            send(connect(String.valueOf(i)), i + " " + WireFormat.STARTING_MARK);
        }
    }

    private EmbeddedChannel connect(String name) {
        EmbeddedChannel channel = new EmbeddedChannel(
                new ReadCounter(), room.arrival(() -> {}, () -> admitted.add(name)), new Recorder());
        channel.config().setAutoRead(false);
        channels.add(channel);
        return channel;
    }

    private static void send(EmbeddedChannel channel, String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
    }

    private void serveFor(Duration duration) {
        time.advanceTimeBy(duration);
        afterReads.remove().run();
    }
}
