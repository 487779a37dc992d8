package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.transport.rsocket.Quiet;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rsocket.RSocket;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class PeerLinkTest {

    private static final int FIRST = 50;
    private static final int LONGEST = 1_000;

    private final EmbeddedChannel time = new EmbeddedChannel();
    private final Quiet quiet = Quiet.about(PeerLink.class.getName());
    private final List<Throwable> failures = new ArrayList<>();
    private Mono<RSocket> result = Mono.never();
    private int attempts;
    private final PeerLink link = new PeerLink(
            "n2",
            Mono.defer(() -> {
                attempts++;
                return result;
            }),
            time.eventLoop(),
            Duration.ofMillis(LONGEST),
            new ReconnectBackoff(Duration.ofMillis(FIRST), Duration.ofMillis(LONGEST)),
            42);

    PeerLinkTest() {
        time.freezeTime();
    }

    @AfterEach
    void close() {
        link.close();
        time.finishAndReleaseAll();
        quiet.close();
    }

    private void call() {
        link.connection().subscribe(null, failures::add);
    }

    private void advance(int millis) {
        time.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        time.runScheduledPendingTasks();
    }

    @Test
    void pausesGrowWhileThePeerRefuses() {
        result = Mono.error(new IOException("refused"));

        for (int i = 0; i < 100; i++) {
            call();
            advance(LONGEST / 10);
        }

        assertThat(failures).hasSize(100).hasOnlyElementsOfType(PeerException.class);
        assertThat(attempts).isBetween(10, 24);
    }

    /** Otherwise the end of a network outage would be noticed only after another pause. */
    @Test
    void slowAttemptNeedsNoPause() {
        for (int i = 1; i <= 10; i++) {
            call();
            assertThat(attempts).isEqualTo(i);
            advance(LONGEST);
            assertThat(failures).hasSize(i);
        }
    }

    @ParameterizedTest
    @CsvSource({"100, java.net.ProtocolException", "30000, java.net.SocketTimeoutException"})
    void connectionWithoutAnAnswerIsOfAnotherProgramOnlyIfItEndsSoon(int millis, Class<? extends Throwable> cause) {
        Sinks.Empty<Void> closed = Sinks.empty();
        result = Mono.just(new RSocket() {
            @Override
            public Mono<Void> onClose() {
                return closed.asMono();
            }
        });
        call();
        advance(millis);

        closed.tryEmitEmpty().orThrow();
        call();

        assertThat(failures.get(0)).hasCauseInstanceOf(cause);
    }

    @Test
    void failureOfTheLocalNetworkIsRetriedSoon() {
        result = Mono.error(new NoRouteToHostException("unreachable"));

        for (int i = 1; i <= 20; i++) {
            call();
            assertThat(attempts).isEqualTo(i);
            advance(FIRST);
        }
    }
}
