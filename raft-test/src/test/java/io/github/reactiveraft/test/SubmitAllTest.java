package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.CommandWindow;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import reactor.test.subscriber.TestSubscriber;

class SubmitAllTest {

    private static final long INVALID = 0;
    private static final int MIB = 1 << 20;

    private int commandBytes = Long.BYTES;
    private int resultBytes = Long.BYTES;

    private final RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(() -> new Sum() {
        @Override
        public void validate(Long delta) {
            if (delta == INVALID) {
                throw new IllegalArgumentException("adds nothing");
            }
        }

        @Override
        public Codec<Long> commandCodec() {
            return Codec.of(value -> padded(value, commandBytes), bytes -> bytes.getLong());
        }

        @Override
        public Codec<Long> resultCodec() {
            return Codec.of(value -> padded(value, resultBytes), bytes -> bytes.getLong());
        }
    });

    private static byte[] padded(long value, int length) {
        return ByteBuffer.allocate(length).putLong(value).array();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private RaftClient<Long, String, Long> on(String where) {
        StepVerifier.create(cluster.awaitLeader().then(cluster.awaitConverged()))
                .verifyComplete();
        return switch (where) {
            case "leader" -> cluster.leader().raft().orElseThrow();
            case "follower" -> cluster.followers().get(0).raft().orElseThrow();
            case "driving client" -> cluster.client("c1");
            default -> cluster.backgroundClient("c1");
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower", "client", "driving client"})
    void errorComesAfterTheResultsOfAllEarlierCommands(String where) {
        Flux<Long> lines = Flux.range(1, 1_000).map(line -> line == 600 ? INVALID : 1L);

        StepVerifier.create(cluster.drive(on(where).submitAll(lines)))
                .expectNextCount(599)
                .verifyError(RaftException.Rejected.class);
    }

    @Test
    void noCommandIsSentAfterOneHasFailed() {
        StepVerifier.create(cluster.drive(on("leader").submitAll(Flux.just(1L, 1L, INVALID, 1L, 1L))))
                .expectNext(1L, 2L)
                .verifyError(RaftException.Rejected.class);

        StepVerifier.create(cluster.read("sum")).expectNext(2L).verifyComplete();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "client"})
    void errorOfTheSourceComesAfterTheResultsOfItsCommands(String where) {
        Flux<Long> lines = Flux.just(1L).repeat(99).concatWith(Flux.error(new IllegalStateException("unreadable")));

        StepVerifier.create(cluster.drive(on(where).submitAll(lines)))
                .expectNextCount(100)
                .verifyErrorMessage("unreadable");
    }

    @Test
    void onErrorContinueStillAppliesToTheApplicationsOwnSource() {
        List<Object> skipped = new ArrayList<>();
        Flux<Long> parsed = Flux.just("1", "x", "2").map(Long::parseLong);

        StepVerifier.create(cluster.drive(on("leader").submitAll(parsed))
                        .onErrorContinue((failure, line) -> skipped.add(line)))
                .expectNext(1L, 3L)
                .verifyComplete();

        assertThat(skipped).containsExactly("x");
    }

    @Test
    void sourceThatDropsWithoutDemandMayEmitAWholeWindow() {
        Sinks.Many<Long> commands = Sinks.many().multicast().directBestEffort();
        TestSubscriber<Long> results = TestSubscriber.create();
        on("leader").submitAll(commands.asFlux()).subscribe(results);

        for (int count = 0; count < RaftClient.STREAM_WINDOW; count++) {
            assertThat(commands.tryEmitNext(1L)).isEqualTo(Sinks.EmitResult.OK);
        }
        cluster.advance(Duration.ofSeconds(1));

        assertThat(results.getReceivedOnNext()).hasSize(RaftClient.STREAM_WINDOW);
    }

    @Test
    void largeCommandsAreNotTakenFromTheSourceByTheHundred() {
        commandBytes = MIB;
        AtomicInteger taken = new AtomicInteger();
        Flux<Long> commands =
                Flux.just(1L).repeat().subscribeOn(cluster.scheduler()).doOnNext(command -> taken.incrementAndGet());

        on("leader")
                .submitAll(commands)
                .subscribe(TestSubscriber.builder().initialRequest(1).build());
        cluster.advance(Duration.ofSeconds(5));

        assertThat(taken).hasValueBetween(8, 17);
    }

    @Test
    void sourceMayReuseItsBuffer() {
        List<Byte> executed = new ArrayList<>();
        Codecs<byte[], byte[], byte[]> codecs = new Codecs<>() {
            @Override
            public Codec<byte[]> commandCodec() {
                return Codec.bytes();
            }

            @Override
            public Codec<byte[]> queryCodec() {
                return Codec.bytes();
            }

            @Override
            public Codec<byte[]> resultCodec() {
                return Codec.bytes();
            }
        };
        byte[] buffer = new byte[1];
        Flux<byte[]> commands = Flux.range(1, 3).map(number -> {
            buffer[0] = number.byteValue();
            return buffer;
        });

        CommandWindow.submitAll(
                        commands,
                        codecs,
                        admitted -> admitted.doOnNext(command -> executed.add(command[0]))
                                .delayElements(Duration.ofMillis(1), cluster.scheduler()))
                .subscribe();
        cluster.advance(Duration.ofSeconds(1));

        assertThat(executed).containsExactly((byte) 1, (byte) 2, (byte) 3);
    }

    @Test
    void endlessRetryOfASourceThatFailsAtOnceLetsTimePass() {
        RaftClient<Long, String, Long> node = on("leader");
        AtomicInteger attempts = new AtomicInteger();
        Flux<Long> unreadable = Flux.error(() -> new IllegalStateException("attempt " + attempts.incrementAndGet()));

        Disposable call = node.read("sum")
                .thenMany(node.submitAll(unreadable).retry(100_000))
                .subscribe();
        cluster.advance(Duration.ofSeconds(1));
        call.dispose();

        assertThat(attempts).hasValueBetween(100, 10_000);
    }

    @Test
    void largeResultsDoNotPileUpForASubscriberThatPauses() {
        resultBytes = MIB;

        on("leader")
                .submitAll(Flux.just(1L).repeat())
                .subscribe(TestSubscriber.builder().initialRequest(1).build());
        cluster.advance(Duration.ofSeconds(5));

        StepVerifier.create(cluster.read("sum"))
                .assertNext(executed -> assertThat(executed).isBetween(2L, 9L))
                .verifyComplete();
    }
}
