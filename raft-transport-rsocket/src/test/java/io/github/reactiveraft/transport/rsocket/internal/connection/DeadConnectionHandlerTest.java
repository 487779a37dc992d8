package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeadConnectionHandlerTest {

    private boolean isAcknowledged = true;
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void begin(int maxUnacknowledged, int maxSilent) {
        channel.freezeTime();
        channel.pipeline().addLast(new DeadConnectionHandler(maxUnacknowledged, maxSilent, 60, any -> !isAcknowledged));
    }

    private void advance(int millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }

    private void receive() {
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
    }

    /** Like a large answer on a slow line, which may take minutes and delays everything else. */
    @Test
    void connectionStaysOpenWhileDataArrives() {
        begin(2, 10);

        for (int i = 0; i < 1_000; i++) {
            receive();
            advance(900);
        }

        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void unacknowledgedConnectionIsClosedSoon() {
        begin(2, 10);
        advance(500);
        assertThat(channel.isOpen()).isTrue();

        isAcknowledged = false;
        advance(500);

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void silentButAcknowledgedConnectionIsClosedLater() {
        begin(2, 10);
        receive();
        advance(500);

        assertStaysOpenFor(9);

        advance(500);
        assertThat(channel.isOpen()).isFalse();
    }

    /** If thousands of clients connect at once, those that gave up and connected again would delay the others. */
    @Test
    void newConnectionWaitsLongerForItsFirstData() {
        begin(2, 10);

        assertStaysOpenFor(59);

        advance(500);
        assertThat(channel.isOpen()).isFalse();
    }

    private void assertStaysOpenFor(int checks) {
        for (int i = 0; i < checks; i++) {
            advance(500);
        }
        assertThat(channel.isOpen()).isTrue();
    }

    /** What was received meanwhile is still to be read. */
    @Test
    void pauseOfThisProcessCountsAsOneCheck() {
        begin(2, 10);

        advance(60_000);

        assertThat(channel.isOpen()).isTrue();
    }
}
