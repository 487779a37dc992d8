package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

@ExtendWith(RaftClusterExtension.class)
class WakeupTest {

    private static final long TICK = 0;
    private static final long ONE_MINUTE = 60_000;

    @Seeds(3)
    void comesOnTimeThoughNobodyWritesAndThenNoMore(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster =
                clusters.simulated(() -> new Alarm(TICK), RaftClusterSpec::wrongClocks);
        cluster.submit(5_000L).block();

        StepVerifier.create(cluster.leader().watch().map(Change::value).next())
                .assertNext(late -> assertThat(late).isBetween(0L, 20L))
                .verifyComplete();
        cluster.advance(Duration.ofSeconds(3));

        StepVerifier.create(cluster.read("commands")).expectNext(2L).verifyComplete();
    }

    @Test
    void aNewLeaderSubmitsItAtOnceAndOnTime(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster =
                clusters.simulated(() -> new Alarm(TICK), RaftClusterSpec::wrongClocks);
        cluster.submit(6_000L).block();

        cluster.crash(cluster.leader());
        cluster.advance(Duration.ofSeconds(4));
        StepVerifier.create(cluster.read("commands")).expectNext(2L).verifyComplete();

        cluster.advance(Duration.ofSeconds(4));
        StepVerifier.create(cluster.read("commands")).expectNext(3L).verifyComplete();
    }

    @Test
    void onlyTheLatestCounts(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster =
                clusters.simulated(() -> new Alarm(TICK), RaftClusterSpec::wrongClocks);

        cluster.submit(1_000L).then(cluster.submit(ONE_MINUTE)).block();
        cluster.advance(Duration.ofSeconds(3));

        StepVerifier.create(cluster.read("commands")).expectNext(2L).verifyComplete();
    }

    @Test
    void aCommandThatChangesNothingComesOnceAHeartbeat(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(() -> new Alarm(-1), RaftClusterSpec::wrongClocks);

        cluster.submit(1L).block();
        cluster.advance(RaftTiming.defaults().heartbeat().multipliedBy(20));

        assertThat(cluster.read("commands").block()).isBetween(10L, 22L);
    }

    /** A positive command sets it, in milliseconds. A tick rings it, and tells how late that is. */
    private static final class Alarm implements StateMachine<Long, String, Long> {
        private final long wakeupCommand;
        private long due;
        private long commandCount;

        Alarm(long wakeupCommand) {
            this.wakeupCommand = wakeupCommand;
        }

        @Override
        public Long apply(Long command, ApplyContext<Long> context) {
            long now = context.timestamp().toEpochMilli();
            if (command > 0) {
                due = now + command;
            } else if (command == TICK && due > 0 && now >= due) {
                context.emit(now - due);
                due = 0;
            }
            return ++commandCount;
        }

        @Override
        public Optional<Wakeup<Long>> nextWakeup() {
            return due == 0 ? Optional.empty() : Optional.of(new Wakeup<>(Instant.ofEpochMilli(due), wakeupCommand));
        }

        @Override
        public Long query(String query) {
            return commandCount;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Chunks.of(
                    ByteBuffer.allocate(16).putLong(due).putLong(commandCount).array());
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return Chunks.join(chunks)
                    .doOnNext(bytes -> {
                        due = bytes.getLong();
                        commandCount = bytes.getLong();
                    })
                    .then();
        }

        @Override
        public Codec<Long> commandCodec() {
            return Codec.int64();
        }

        @Override
        public Codec<String> queryCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<Long> resultCodec() {
            return Codec.int64();
        }
    }
}
