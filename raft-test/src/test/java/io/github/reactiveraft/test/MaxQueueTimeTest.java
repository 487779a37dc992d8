package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.CallTime;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.sim.NetworkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A service that can take 25 commands a second meets a burst, and callers who give up after 2 s and try again. */
@Tag("slow")
@ExtendWith(Quiet.class)
class MaxQueueTimeTest {

    private static final int CAPACITY = 25;
    private static final int BYTES_PER_SECOND = 56_000;
    private static final Duration LIMIT = Duration.ofSeconds(1);
    private static final String TEXT = "x".repeat(2_000);
    private static final Table<Integer, String> TEXTS = Table.of("texts", Integer.class, String.class);
    private static final Service SERVICE = Service.named("texts")
            .table(TEXTS)
            .command(Store.class, (store, tx) -> {
                tx.put(TEXTS, 0, store.text());
                return tx.index();
            })
            .build();

    record Store(String text) implements Command<Long> {}

    enum Bottleneck {
        LINKS,
        LINKS_TO_LEADER,
        DISKS,
        HANDLER
    }

    enum Place {
        LEADER,
        FOLLOWER,
        REMOTE
    }

    @SuppressWarnings("NullAway.Init") // Each test sets it first.
    private RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster;

    @AfterEach
    void close() {
        cluster.heal();
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "LINKS, LEADER",
        "LINKS, FOLLOWER",
        "LINKS, REMOTE",
        "LINKS_TO_LEADER, FOLLOWER",
        "DISKS, LEADER",
        "DISKS, REMOTE",
        "HANDLER, LEADER",
        "HANDLER, FOLLOWER",
        "HANDLER, REMOTE"
    })
    void overloadEndsSoonAfterTheBurst(Bottleneck bottleneck, Place place) {
        start(LIMIT, bottleneck);
        Mono<Boolean> call = impatient(client(place));

        burst(call);
        offer(call, CAPACITY / 2, 15);
        List<Boolean> served = offer(call, CAPACITY / 2, 5);

        assertThat(served).hasSizeGreaterThan(2 * CAPACITY).containsOnly(true);
        assertThat(sentences()).noneMatch(sentence -> sentence.contains("max-queue-time"));
    }

    @Test
    void withoutTheSettingItGoesOnAndTheReportSaysSoUntilItIsOver() {
        start(Duration.ZERO, Bottleneck.LINKS);
        Mono<Boolean> call = impatient(client(Place.LEADER));
        RaftNode<?, ?, ?> leader = cluster.leader().raft().orElseThrow();

        burst(call);
        offer(call, CAPACITY / 2, 15);

        assertThat(offer(call, CAPACITY / 2, 8)).containsOnly(false);
        assertThat(leader.diagnosis().sentence()).contains("has waited for", "set max-queue-time");
        assertThat(leader.diagnosis().isHealthy()).isTrue();
        assertThat(leader.health().isReady()).isTrue();
        cluster.advance(Duration.ofSeconds(40));
        assertThat(sentences()).allMatch(sentence -> sentence.endsWith("nothing is wrong"));
    }

    @Test
    void memberThatRefusesSaysSoAndStaysReady() {
        start(LIMIT, Bottleneck.HANDLER);
        ServiceClient client = client(Place.LEADER);
        RaftNode<?, ?, ?> leader = cluster.leader().raft().orElseThrow();
        List<Long> admitted = new ArrayList<>();
        Flux.range(0, 2 * CAPACITY).flatMap(n -> client.submit(new Store(TEXT))).subscribe(admitted::add);
        cluster.advance(Duration.ofMillis(1_200));

        StepVerifier.create(cluster.drive(client.submit(new Store(TEXT))))
                .verifyErrorSatisfies(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Overloaded.class)
                        .hasMessageContaining("max-queue-time of 1000 ms"));
        assertThat(leader.diagnosis().sentence()).contains("refuses new ones");
        assertThat(leader.health().isReady()).isTrue();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(admitted).hasSize(2 * CAPACITY);
    }

    @Test
    void remoteCallerHearsOfARefusalAtOnceAlsoThroughAFollower() {
        start(LIMIT, Bottleneck.HANDLER);
        ServiceClient remote = client(Place.REMOTE);
        cluster.blockConnections("c1", cluster.leader());
        StepVerifier.create(cluster.drive(remote.submit(new Store(TEXT)).then()))
                .verifyComplete();
        ServiceClient local = client(Place.LEADER);
        Flux.range(0, 3 * CAPACITY).flatMap(n -> local.submit(new Store(TEXT))).subscribe();
        cluster.advance(Duration.ofMillis(1_200));

        StepVerifier.create(cluster.drive(remote.submit(new Store(TEXT)))).verifyError(RaftException.Overloaded.class);
    }

    @Test
    void shardIsHeldAndReleasedForAnExportWhileItRefusesOtherCommands() {
        start(LIMIT, Bottleneck.HANDLER);
        ServiceClient remote = client(Place.REMOTE);
        StepVerifier.create(cluster.drive(remote.submit(new Store(TEXT)).then()))
                .verifyComplete();
        ServiceClient local = client(Place.LEADER);
        Flux.range(0, 4 * CAPACITY).flatMap(n -> local.submit(new Store(TEXT))).subscribe();
        cluster.advance(Duration.ofMillis(1_200));
        StepVerifier.create(cluster.drive(remote.submit(new Store(TEXT)))).verifyError(RaftException.Overloaded.class);

        StepVerifier.create(cluster.drive(
                        remote.submit(new BuiltIn.Hold()).flatMap(hold -> remote.submit(new BuiltIn.Release(hold)))))
                .expectNextCount(1)
                .verifyComplete();
    }

    @ParameterizedTest
    @EnumSource
    void clusterStaysBusyWhileItRefuses(Place place) {
        start(LIMIT, Bottleneck.HANDLER);
        ServiceClient client = client(place);
        Mono<Boolean> call = Mono.defer(() -> client.submit(new Store(TEXT)))
                .thenReturn(true)
                .onErrorReturn(RaftException.Overloaded.class, false);

        List<Boolean> served = offer(call, 2 * CAPACITY, 12);

        assertThat(Collections.frequency(served, true)).isGreaterThan(12 * CAPACITY * 85 / 100);
    }

    @Test
    void timeWithoutALeaderIsNoOverload() {
        start(Duration.ofSeconds(2), Bottleneck.HANDLER);
        ServiceClient client = client(Place.FOLLOWER);
        StepVerifier.create(cluster.drive(client.submit(new Store(TEXT)).then()))
                .verifyComplete();
        var other = cluster.followers().get(1);
        cluster.crash(cluster.leader());
        cluster.crash(other);
        Mono<Boolean> call = Mono.defer(() -> client.submit(new Store(TEXT))).thenReturn(true);

        List<Boolean> served = offer(call, 2, 5);
        cluster.restart(other);
        cluster.advance(Duration.ofSeconds(4));

        assertThat(served).hasSize(10);
    }

    @Test
    void onlyTheCommandsThatKeepALeaseOrHoldAShardAreUrgent() {
        start(LIMIT, Bottleneck.HANDLER);
        Stream<Object> commands = Stream.of(
                new BuiltIn.Acknowledge("mailer", 1, 0, false),
                new BuiltIn.Settle("mailer", 1, List.of(), 0, 1, false),
                new BuiltIn.Claim("mailer"),
                new BuiltIn.Hold(),
                new BuiltIn.Release(1),
                new Store(TEXT));

        assertThat(commands.map(Signature::message).map(SERVICE.machine()::bypassesCommandQueues))
                .containsExactly(true, true, true, true, true, false);
    }

    private void start(Duration limit, Bottleneck bottleneck) {
        cluster = RaftCluster.simulated(SERVICE::machine, spec -> {
            spec.seed(1)
                    .maxQueueTime(limit)
                    .disks(1 << 20)
                    .network(NetworkModel.reliable().withCarriage(NetworkModel.Carriage.CONNECTIONS));
            if (bottleneck == Bottleneck.HANDLER) {
                spec.codeTimes(CodeTimes.none().withHandlers(CallTime.of(Duration.ofMillis(1_000 / CAPACITY))));
            }
        });
        cluster.advance(Duration.ofSeconds(6));
        for (var from : cluster.nodes()) {
            if (bottleneck == Bottleneck.DISKS) {
                cluster.narrowDisk(from, BYTES_PER_SECOND);
            }
            cluster.nodes().stream()
                    .filter(to -> !to.equals(from))
                    .filter(to -> bottleneck == Bottleneck.LINKS
                            || (bottleneck == Bottleneck.LINKS_TO_LEADER && to.isLeader()))
                    .forEach(to -> cluster.narrowLink(from, to, BYTES_PER_SECOND));
        }
    }

    private ServiceClient client(Place place) {
        return ServiceClient.of(
                switch (place) {
                    case LEADER -> cluster.leader().raft().orElseThrow();
                    case FOLLOWER -> cluster.followers().get(0).raft().orElseThrow();
                    case REMOTE -> cluster.backgroundClient("c1");
                },
                cluster.scheduler());
    }

    private Mono<Boolean> impatient(ServiceClient client) {
        return Mono.defer(() -> client.submit(new Store(TEXT)))
                .timeout(Duration.ofSeconds(2), cluster.scheduler())
                .retry(2)
                .thenReturn(true)
                .onErrorReturn(false);
    }

    private void burst(Mono<Boolean> call) {
        offer(call, CAPACITY / 2, 2);
        offer(call, 4 * CAPACITY, 3);
    }

    /** Calls at a fixed rate. The outcomes are added as they come, also later. */
    private List<Boolean> offer(Mono<Boolean> call, int perSecond, int seconds) {
        List<Boolean> outcomes = new ArrayList<>();
        Flux.interval(Duration.ofSeconds(1).dividedBy(perSecond), cluster.scheduler())
                .take((long) perSecond * seconds)
                .subscribe(tick -> call.subscribe(outcomes::add));
        cluster.advance(Duration.ofSeconds(seconds));
        return outcomes;
    }

    private List<String> sentences() {
        return cluster.nodes().stream()
                .map(node -> node.raft().orElseThrow().diagnosis().sentence())
                .toList();
    }
}
