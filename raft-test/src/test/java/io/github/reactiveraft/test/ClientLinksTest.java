package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupSpec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Slow and narrow links between a remote client and the nodes. */
class ClientLinksTest {

    private static final int BYTES_PER_SECOND = 10_000;

    /** It takes 5 s, which is longer than the client waits for a node that is silent. */
    private static final String LARGE = "x".repeat(5 * BYTES_PER_SECOND);

    private static final Duration ONE_PAYLOAD = Duration.ofSeconds(5);
    private static final Duration USUAL = Duration.ofMillis(500);

    private final RaftCluster<String, String, String> cluster = RaftCluster.simulated(Text::new, spec -> {});
    private final RaftClient<String, String, String> client = cluster.client("c1");

    /** Keeps and emits the last command, and answers it with nothing. An empty query reads it. */
    private static final class Text implements StateMachine<String, String, String> {
        private String last = "";

        @Override
        public String apply(String command, ApplyContext<String> context) {
            context.emit(command);
            last = command.equals("get") ? last : command;
            return command.equals("get") ? last : "";
        }

        @Override
        public String query(String question) {
            return question.isEmpty() ? last : "";
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Chunks.of(Codec.utf8().encode(last));
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return Chunks.join(chunks)
                    .doOnNext(whole -> last = Codec.utf8().decode(whole))
                    .then();
        }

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

    private static Duration timeOf(SimulatedCluster cluster, Publisher<?> call) {
        Duration before = cluster.elapsed();
        StepVerifier.create(cluster.drive(Flux.from(call).then())).verifyComplete();
        return cluster.elapsed().minus(before);
    }

    private void narrowAfterALargeCommand() {
        timeOf(cluster, client.submit(LARGE));
        cluster.narrowClient("c1", BYTES_PER_SECOND);
    }

    private void assertCarriesOnePayload(Publisher<?> call) {
        assertThat(timeOf(cluster, call)).isBetween(ONE_PAYLOAD, ONE_PAYLOAD.plus(USUAL));
    }

    @Test
    void commandsAndTheirResultsTakeBandwidthUntilTheLinksAreHealed() {
        narrowAfterALargeCommand();

        // Every other request travels as a batch.
        assertCarriesOnePayload(client.submit(LARGE));
        assertCarriesOnePayload(client.submit(LARGE));
        assertCarriesOnePayload(client.submit("get"));
        assertCarriesOnePayload(client.submit("get"));

        cluster.heal();
        assertThat(timeOf(cluster, client.submit(LARGE))).isLessThan(USUAL);
    }

    @Test
    void queriesAndTheirAnswersTakeBandwidth() {
        narrowAfterALargeCommand();

        for (String query : new String[] {LARGE, ""}) {
            assertCarriesOnePayload(client.read(query));
            assertCarriesOnePayload(client.read(query));
            assertCarriesOnePayload(client.read(query, ReadMode.local(ReadToken.start())));
        }
    }

    @Test
    void noCommandTravelsForFreeInTheBatchOfAnother() {
        narrowAfterALargeCommand();
        String tenth = LARGE.substring(0, LARGE.length() / 10);

        assertCarriesOnePayload(Flux.range(0, 10).flatMap(count -> client.submit(tenth)));
    }

    @Test
    void changesAndBackupsTakeBandwidth() {
        narrowAfterALargeCommand();

        assertCarriesOnePayload(client.watch(1).take(1));
        assertThat(timeOf(cluster, client.admin().takeBackup())).isGreaterThan(ONE_PAYLOAD);
    }

    @Test
    void slowClientWaitsForBothDirections() {
        timeOf(cluster, client.submit("a"));

        cluster.slowClient("c1", USUAL);

        assertThat(timeOf(cluster, client.submit("b"))).isBetween(USUAL.multipliedBy(2), USUAL.multipliedBy(3));
    }

    @Test
    void clientOfHostsHasNarrowLinksToo() {
        HostCluster hosts = HostCluster.simulated(Map.of("text", group -> new Text()), spec -> {});
        timeOf(hosts, hosts.createGroup(GroupSpec.of("a", "text")));

        hosts.narrowClient("client", BYTES_PER_SECOND);

        assertThat(timeOf(hosts, hosts.group("a", new Text()).submit(LARGE))).isGreaterThan(ONE_PAYLOAD);
    }

    @Test
    void unknownClientsAndNegativeValuesAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.narrowClient("n1", 1))
                .withMessageContaining("only [c1]");
        assertThatIllegalArgumentException().isThrownBy(() -> cluster.narrowClient("c1", -1));
        assertThatIllegalArgumentException().isThrownBy(() -> cluster.slowClient("c1", Duration.ofMillis(-1)));
    }
}
