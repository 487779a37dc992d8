package io.github.reactiveraft.transport.rsocket.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.transport.rsocket.Quiet;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HandshakeHandlerTest {

    private final Quiet quiet = Quiet.about(DenialLog.class);
    private final DenialLog denials = new DenialLog("n1");
    private final TlsReloader watch = new TlsReloader(KeySource.trusting(Path.of("never-read")), "n1", any -> {});
    private final EmbeddedChannel channel = new EmbeddedChannel(new HandshakeHandler(watch, denials));

    @AfterEach
    void stop() {
        channel.finishAndReleaseAll();
        watch.close();
        quiet.close();
    }

    @Test
    void silentStrangerIsDisconnected() {
        assertThat(isOpenLater()).isFalse();
    }

    @Test
    void admittedCallerStays() {
        channel.pipeline().remove(HandshakeHandler.class);

        assertThat(isOpenLater()).isTrue();
    }

    private boolean isOpenLater() {
        channel.advanceTimeBy(10, TimeUnit.SECONDS);
        channel.runPendingTasks();
        return channel.isOpen();
    }

    @Test
    void strangerGetsLittleMemory() {
        for (int i = 0; i < 4; i++) {
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[64 * 1024]));
        }

        assertThat(channel.isOpen()).isFalse();
        assertThat(denials.count(Reason.HANDSHAKE_FAILED)).isOne();
    }
}
