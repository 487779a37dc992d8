package io.github.reactiveraft.test.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.sim.Disturbance;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.Firewall;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHosts;
import io.github.reactiveraft.test.sim.SimMachines;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.netty.buffer.PooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** The production client sees the simulated network as it would see a real one. */
class RemoteClientsTest {

    private static final NodeId NAME = NodeId.of("c1");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final long pooledBytesBefore = pooledBytes();
    private final SimCluster<String, String, String> cluster = SimCluster.of(Echo::new, spec -> spec.seed(1));
    private final SimNetwork network = cluster.network();
    private final RaftClient<String, String, String> client =
            RemoteClients.ofNodes(cluster, NAME.value(), Duration.ofSeconds(20));

    /** Answers each command and query with itself, and emits the commands. */
    private static final class Echo implements StateMachine<String, String, String> {
        @Override
        public String apply(String command, ApplyContext<String> context) {
            context.emit(command);
            return command;
        }

        @Override
        public String query(String question) {
            return question;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Flux.empty();
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return Chunks.join(chunks).then();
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

    private static <T> T await(SimMachines machines, Mono<T> call) {
        CompletableFuture<T> result = call.toFuture();
        assertThat(machines.simulation().runUntil(result::isDone, Duration.ofMinutes(2)))
                .isTrue();
        return result.join();
    }

    /** Requests and batches are encoded in Netty's shared pool, and not in the buffers of a channel. */
    private static long pooledBytes() {
        return PooledByteBufAllocator.DEFAULT.pinnedDirectMemory() + PooledByteBufAllocator.DEFAULT.pinnedHeapMemory();
    }

    private Duration timeOf(String command) {
        Duration before = cluster.simulation().elapsed();
        assertThat(await(cluster, client.submit(command))).isEqualTo(command);
        return cluster.simulation().elapsed().minus(before);
    }

    private int leader() {
        return IntStream.range(0, cluster.size())
                .filter(cluster::isLeader)
                .findFirst()
                .orElseThrow();
    }

    @BeforeEach
    void findTheLeader() {
        cluster.startAll();
        timeOf("first");
        cluster.advance(SECOND);
    }

    /** Each channel checks its buffers a second after its end. */
    @AfterEach
    void noBufferHasLeaked() {
        await(cluster, client.close());
        cluster.advance(SECOND.multipliedBy(3));

        assertThat(pooledBytes()).isEqualTo(pooledBytesBefore);
    }

    @Test
    void commandsReadsAndChangesTravelOverTheSockets() {
        List<String> commands =
                IntStream.range(0, 100).mapToObj(number -> "command " + number).toList();
        Mono<List<String>> results =
                Flux.fromIterable(commands).flatMapSequential(client::submit).collectList();

        assertThat(await(cluster, results)).isEqualTo(commands);
        assertThat(await(cluster, client.read("query"))).isEqualTo("query");
        assertThat(await(cluster, client.watch(1).take(101).count())).isEqualTo(101);
    }

    @Test
    void clientFollowsTheLeaderAfterACrash() {
        cluster.machines().get(leader()).kill(false);

        assertThat(timeOf("second")).isLessThan(SECOND.multipliedBy(3));
    }

    @Test
    void connectionThatAFirewallDropsIsFoundDeadByItsKeepAlives() {
        network.firewall().block(NAME, cluster.id(leader()), Firewall.Action.DROP);

        assertThat(timeOf("second")).isBetween(SECOND.multipliedBy(2), SECOND.multipliedBy(5));
    }

    @Test
    void connectionThatIsCutOnlyTowardsTheNodeFallsSilentToo() {
        network.link(NAME, cluster.id(leader()), false);

        assertThat(timeOf("second")).isBetween(SECOND.multipliedBy(2), SECOND.multipliedBy(6));
    }

    @Test
    void largeCommandAndResultTakeTheirTimeOnNarrowLinksWithoutBeingRepeated() {
        network.linksOf(NAME).forEach(link -> link.narrow(20_000));

        assertThat(timeOf("x".repeat(200_000))).isBetween(SECOND.multipliedBy(20), SECOND.multipliedBy(21));
    }

    @Test
    void commandWhoseAnswerIsLostInAResetRunsOnce() {
        int leader = leader();
        network.link(cluster.id(leader), NAME).clog();
        CompletableFuture<String> result = client.submit("second").toFuture();
        cluster.advance(Duration.ofMillis(100));

        network.reset(NAME, cluster.id(leader));
        network.calm();
        cluster.advance(SECOND);

        assertThat(result).isCompletedWithValue("second");
        assertThat(cluster.applied(leader)).containsExactly("first", "second");
    }

    @Test
    void commandThatNoNodeLetsInWasNotDone() {
        network.nodes().forEach(node -> network.firewall().blockIncoming(node, Firewall.Action.REJECT));
        cluster.advance(SECOND.multipliedBy(2));

        Mono<Throwable> failure = client.submit("second").cast(Throwable.class).onErrorResume(Mono::just);

        assertThat(await(cluster, failure)).isInstanceOf(RaftException.Unavailable.class);
    }

    @Test
    void cancellationsResetsAndCrashesInTheMiddleOfLargePayloadsLeakNoBuffer() {
        RandomGenerator random = cluster.simulation().random("test");
        Scheduler world = cluster.simulation().scheduler();
        network.model(network.model().withDisturbance(Disturbance.NONE.withResets(30)));
        network.linksOf(NAME).forEach(link -> link.narrow(500_000));
        Disposable load = Flux.interval(Duration.ofMillis(20), world)
                .map(tick -> "x".repeat(random.nextInt(10) == 0 ? 150_000 : 10))
                .flatMap(text -> (random.nextBoolean() ? client.submit(text) : client.read(text))
                        .take(Duration.ofMillis(random.nextInt(1_000)), world)
                        .onErrorComplete(RaftException.class))
                .subscribe(answer -> {}, cluster.simulation()::fail);

        for (int node = 0; node < cluster.size(); node++) {
            cluster.advance(SECOND.multipliedBy(3));
            cluster.kill(node);
            cluster.start(node);
        }
        load.dispose();

        assertThat(network.faultCounts().count(Fault.RESET)).isPositive();
    }

    @Test
    void clientOfHostsCreatesAGroupAndUsesIt() {
        SimHosts hosts = new SimHosts(
                Map.of("echo", group -> new Echo()), spec -> spec.seed(1).disks(StorageSettings.defaults()));
        hosts.hosts().forEach(SimHost::start);
        HostClient ofHosts = RemoteClients.ofHosts(hosts.network(), "c1", ClientBounds.defaults());

        await(hosts, ofHosts.admin().createGroup(GroupSpec.of("a", "echo")).then());

        assertThat(await(hosts, ofHosts.group("a", new Echo()).submit("first"))).isEqualTo("first");
        await(hosts, ofHosts.close());
        hosts.simulation().advance(SECOND.multipliedBy(3));
    }
}
