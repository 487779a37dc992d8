package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.SetupFrameCodec;
import io.rsocket.util.EmptyPayload;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeepAlivesTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> sent = new ArrayList<>();
    private final KeepAlives keepAlives = new KeepAlives(channel, frame -> {
        sent.add((KeepAliveFrameCodec.respondFlag(frame) ? "ask" : "answer")
                + ByteBufUtil.hexDump(KeepAliveFrameCodec.data(frame)));
        frame.release();
    });

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private ByteBuf setup(int interval) {
        return SetupFrameCodec.encode(channel.alloc(), false, interval, 60_000, "a", "b", EmptyPayload.INSTANCE);
    }

    private void passSeconds(int count) {
        for (int i = 0; i < count; i++) {
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
        }
    }

    @Test
    void connectingSideAnnouncesAndSendsOneEachSecond() {
        ByteBuf setup = setup(0);

        keepAlives.sending(setup);
        passSeconds(2);

        assertThat(SetupFrameCodec.keepAliveInterval(setup)).isEqualTo(1_000);
        assertThat(sent).containsExactly("ask", "ask");
        setup.release();
    }

    @Test
    void acceptingSideSendsAsOftenAsAskedAndHidesThatFromRSocket() {
        ByteBuf setup = setup(5_000);
        keepAlives.awaitSetup();

        keepAlives.received(setup, true);
        passSeconds(11);

        assertThat(SetupFrameCodec.keepAliveInterval(setup)).isZero();
        assertThat(sent).containsExactly("ask", "ask");
        assertThat(channel.isOpen()).isTrue();
        setup.release();
    }

    @Test
    void questionIsAnsweredWithItsDataAndAnAnswerIsNot() {
        for (boolean wantsAnswer : List.of(true, false)) {
            ByteBuf frame =
                    KeepAliveFrameCodec.encode(channel.alloc(), wantsAnswer, 0, Unpooled.wrappedBuffer(new byte[] {7}));
            keepAlives.received(frame, false);
            frame.release();
        }

        assertThat(sent).containsExactly("answer07");
    }

    @Test
    void connectionWithoutASetupIsClosed() {
        keepAlives.awaitSetup();

        passSeconds(10);

        assertThat(channel.isOpen()).isFalse();
    }
}
