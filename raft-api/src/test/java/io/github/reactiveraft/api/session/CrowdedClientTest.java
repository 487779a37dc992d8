package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.ClientGateway;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The client of one of eight groups, which share a budget of 8 MiB. */
class CrowdedClientTest {

    private static final int MIB = 1 << 20;
    private static final Duration SOON = Duration.ofSeconds(30);

    private final VirtualTimeScheduler timers = VirtualTimeScheduler.create();
    private final ClientBudget budget = new ClientBudget(8 * MIB, () -> 8);
    private final Sinks.One<CommandVersions> versions = Sinks.one();
    private final ClientGateway group = new SlowGroup();
    private final RaftClient<byte[], byte[], byte[]> client = new GatewayClient<>(
            new Versioned(Codec.bytes(), Codec.bytes(), Codec.bytes()),
            ClusterBinding.following(group.clusterIds(), timers),
            pin -> group,
            ClientBounds.defaults(),
            budget,
            timers,
            Mono.empty());

    @Test
    void submitAllSlowsDownWhenOtherGroupsHaveUsedUpTheBudget() {
        budget.admit(new Admission("another client", 1, 8 * MIB), 8 * MIB);

        StepVerifier.create(client.submitAll(Flux.range(0, 50).map(number -> command(1))))
                .then(() -> timers.advanceTimeBy(Duration.ofSeconds(1)))
                .expectNextCount(50)
                .expectComplete()
                .verify(SOON);
    }

    @Test
    void submitAllLeavesRoomForOtherCallsOfItsGroup() {
        budget.admit(new Admission("another client", 1, 8 * MIB), 8 * MIB);
        byte[] command = Arrays.copyOf(command(1), 20_000);
        Flux<byte[]> stream = client.submitAll(Flux.range(0, 500).map(number -> command));
        Flux<byte[]> single = Flux.range(0, 20)
                .delayElements(Duration.ofMillis(1), timers)
                .concatMap(number -> client.submit(command));

        StepVerifier.create(Flux.merge(stream, stream, stream, stream, single))
                .then(() -> timers.advanceTimeBy(Duration.ofSeconds(1)))
                .expectNextCount(2020)
                .expectComplete()
                .verify(SOON);
    }

    @Test
    void commandsCountWhileTheyWaitForTheirVersion() {
        Mono<Long> answered = Flux.range(0, 16)
                .flatMap(number -> client.submit(command(2)))
                .count()
                .cache();
        answered.subscribe();

        StepVerifier.create(client.submit(command(2)))
                .expectError(RaftException.Overloaded.class)
                .verify(Duration.ofSeconds(1));

        versions.tryEmitValue(CommandVersions.parse("2 n1=2")).orThrow();
        timers.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(answered.block(SOON)).isEqualTo(16);
    }

    private static byte[] command(int version) {
        byte[] command = new byte[MIB / 2];
        command[0] = (byte) version;
        return command;
    }

    /** The first byte of a command is its version. */
    private record Versioned(Codec<byte[]> commandCodec, Codec<byte[]> queryCodec, Codec<byte[]> resultCodec)
            implements Codecs<byte[], byte[], byte[]> {
        @Override
        public int commandVersionOf(byte[] command) {
            return command[0];
        }
    }

    /** Answers each command after a millisecond. */
    private final class SlowGroup implements QuietGateway {

        @Override
        public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
            return Mono.just(Bytes.empty()).delayElement(Duration.ofMillis(1), timers);
        }

        @Override
        public Mono<CommandVersions> commandVersions() {
            return versions.asMono();
        }
    }
}
