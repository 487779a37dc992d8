package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** How long a client retries, whatever its attempts fail with and however long each of them takes. */
class RetryTimeoutTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private Mono<Bytes> answer = Mono.never();
    private final GatewayClient<String, String, String> client = new GatewayClient<>(
            new Words(), new Members(), ClientBounds.defaults().withPatience(TIMEOUT), clock, Mono.empty());

    @AfterEach
    void stop() {
        clock.dispose();
    }

    @Test
    void attemptsAndQuestionsShareOneTimeout() {
        answer = Mono.defer(() -> clock.now(TimeUnit.SECONDS) < 6
                ? Mono.error(new RaftException.Unavailable("nobody leads"))
                : Mono.error(new RaftException.OutcomeUnknown("the leader is gone", null)));

        assertThat(secondsUntilFailure(client.submit("a"), RaftException.OutcomeUnknown.class))
                .isBetween(6L, 10L);
    }

    @Test
    void attemptsCountAsTimeToo() {
        answer = Mono.delay(Duration.ofSeconds(3), clock)
                .then(Mono.error(new RaftException.Unavailable("no connection")));

        assertThat(secondsUntilFailure(client.submit("a"), RaftException.Unavailable.class))
                .isBetween(9L, 12L);
        assertThat(secondsUntilFailure(client.read("a"), RaftException.Unavailable.class))
                .isBetween(9L, 12L);
    }

    @Test
    void attemptsBecomeRarer() {
        AtomicInteger attemptCount = new AtomicInteger();
        answer = Mono.defer(() -> {
            attemptCount.incrementAndGet();
            return Mono.error(new RaftException.Unavailable("nobody leads"));
        });

        secondsUntilFailure(client.submit("a"), RaftException.Unavailable.class);

        assertThat(attemptCount)
                .as("after 10, 20, 40 ms and so on, after a second at last")
                .hasValue(16);
    }

    @Test
    void attemptUnderWayIsNotCutOff() {
        answer = Mono.delay(TIMEOUT.multipliedBy(5), clock)
                .map(late -> Bytes.of(Codec.utf8().encode("large")));
        AtomicReference<Object> heard = new AtomicReference<>();

        client.read("a").subscribe(heard::set, heard::set);
        clock.advanceTimeBy(TIMEOUT.multipliedBy(5));

        assertThat(heard).hasValue("large");
    }

    private long secondsUntilFailure(Mono<String> work, Class<?> kind) {
        AtomicReference<Object> heard = new AtomicReference<>();
        long begin = clock.now(TimeUnit.SECONDS);
        work.subscribe(heard::set, heard::set);
        while (heard.get() == null && clock.now(TimeUnit.SECONDS) - begin < 60) {
            clock.advanceTimeBy(Duration.ofMillis(100));
        }
        assertThat(heard.get()).isInstanceOf(kind);
        return clock.now(TimeUnit.SECONDS) - begin;
    }

    private static final class Words implements Codecs<String, String, String> {

        @Override
        public Codec<String> commandCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<String> queryCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<String> resultCodec() {
            return Codec.utf8();
        }
    }

    private final class Members implements QuietGateway {

        @Override
        public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
            return answer;
        }

        @Override
        public Mono<Bytes> read(Bytes query, ReadMode mode) {
            return answer;
        }
    }
}
