package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.test.sim.SimDisk;
import io.github.reactiveraft.test.sim.SimProcess;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

/**
 * With 900 groups in the catalog, an idle and healthy host reports only every four seconds. The tests of reports run
 * twice, two seconds apart, so that such a regular report cannot be in time for both.
 */
@Tag("slow")
class LargeCatalogTest {
    private static final RaftTiming TIMING = RaftTiming.defaults();

    /** An election timeout, and the heartbeats that carry the report to another host. */
    private static final Duration PROMPTLY =
            TIMING.electionTimeoutMax().plus(TIMING.heartbeat().multipliedBy(3));

    private static final Duration SETTLING = TIMING.electionTimeoutMax().multipliedBy(5);
    private static final GroupSpec MANY =
            GroupSpec.of("many", "sum").withShards(900).withHosts("h4");
    private static final int SNAPSHOT_ENTRIES = 400;
    private static final NodeId H1 = NodeId.of("h1");
    private static final NodeId H2 = NodeId.of("h2");
    private static final NodeId H3 = NodeId.of("h3");

    private final HostCluster hosts = HostCluster.simulated(
            Map.of("sum", group -> new Sum()),
            spec -> spec.wrongClocks()
                    .seed(1)
                    .nodes(5)
                    .disks(4096)
                    .snapshots(new SnapshotPolicy(SNAPSHOT_ENTRIES, 1 << 20, 0)));
    private final HostAdmin admin = hosts.backgroundClient().admin();
    private final Sinks.Empty<Void> mayRestore = Sinks.empty();

    private final class SlowlyRestoringSum extends Sum {
        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return super.restore(chunks).then(mayRestore.asMono());
        }
    }

    private void run(Publisher<?> call) {
        StepVerifier.create(hosts.drive(Flux.from(call).then())).verifyComplete();
    }

    private void await(BooleanSupplier condition) {
        run(Flux.interval(Duration.ofMillis(1), hosts.scheduler()).any(tick -> condition.getAsBoolean()));
    }

    private RaftHost host(String name) {
        return hosts.host(name).orElseThrow();
    }

    private RaftNode<?, ?, ?> node(String host) {
        return host(host).replica("a").orElseThrow().node();
    }

    private SimProcess process(String host) {
        return hosts.simulator().host(host).process().orElseThrow();
    }

    /** The many groups belong to a host that is down, so they cost nothing but their lines in the catalog. */
    private void createBesideManyGroups(GroupSpec spec) {
        run(admin.createGroup(spec).thenMany(admin.awaitBalance()).then(admin.pauseBalancing()));
        hosts.crash("h4");
        run(admin.createGroup(MANY).take(Duration.ofSeconds(3), hosts.scheduler()));
        hosts.advance(Duration.ofSeconds(2));
        assertThat(host("h3").placement().groups()).hasSizeGreaterThan(MANY.shards());
    }

    private void createIdleGroupOnH3(int idleSeconds) {
        createBesideManyGroups(GroupSpec.of("a", "sum").withHosts("h3"));
        hosts.advance(Duration.ofSeconds(idleSeconds));
    }

    /** A change of the catalog would make all hosts report at once. */
    private void appendToCatalogWithoutChangingIt() {
        StepVerifier.create(hosts.drive(admin.restartGroup("unknown"))).verifyError(RaftException.Rejected.class);
    }

    private String problemOfH3() {
        return Objects.requireNonNull(host("h1").placement().hosts().get(H3))
                .problem()
                .orElse("");
    }

    private String problemOfGroup() {
        return Objects.requireNonNull(host("h1").placement().groups().get("a"))
                .problem()
                .orElse("");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void reportsAFailedReplica(int seconds) {
        createIdleGroupOnH3(seconds);
        AtomicBoolean hasFailed = new AtomicBoolean();
        hosts.simulator().listen((host, group, cause) -> hasFailed.set(true));

        hosts.backgroundClient()
                .group("a", new Sum())
                .submit(-1L)
                .onErrorComplete()
                .subscribe();
        await(hasFailed::get);
        hosts.advance(PROMPTLY);

        assertThat(problemOfGroup()).startsWith("Group a on h3");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void reportsAStalledCatalogDisk(int seconds) {
        createIdleGroupOnH3(seconds);

        process("h3").stallFiles(true);
        appendToCatalogWithoutChangingIt();
        hosts.advance(TIMING.diskStall().plus(PROMPTLY));

        assertThat(problemOfH3()).contains("full or has stalled");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void reportsAFullCatalogDisk(int seconds) {
        createIdleGroupOnH3(seconds);
        SimDisk disk = hosts.simulator().host("h3").directory().catalog();

        disk.disk().full(true);
        // More than the segments that the log has already.
        for (int count = 0; count < 200; count++) {
            appendToCatalogWithoutChangingIt();
        }
        hosts.advance(PROMPTLY);

        assertThat(problemOfH3()).contains("full or has stalled");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void reportsTheEndOfAProblem(int seconds) {
        createIdleGroupOnH3(seconds);
        process("h3").stallFiles(true);
        appendToCatalogWithoutChangingIt();
        hosts.advance(Duration.ofSeconds(8));
        assertThat(problemOfH3()).isNotEmpty();

        process("h3").stallFiles(false);
        hosts.advance(PROMPTLY);

        assertThat(problemOfH3()).isEmpty();
    }

    /** Only the balance shows that a host has settled, so all groups have to run. */
    @Test
    @Tag("sweep")
    void reportsThatItHasSettled() {
        run(admin.createGroup(MANY).thenMany(admin.awaitBalance()));

        hosts.restart("h3");
        await(() -> hosts.host("h3").filter(host -> host.health().isReady()).isPresent());
        hosts.advance(PROMPTLY);
        assertThat(host("h1").placement().isBalanced()).isFalse();
        hosts.advance(SETTLING);

        assertThat(host("h1").placement().isBalanced()).isTrue();
    }

    /** Afterwards h1 leads, and h3 follows it but is still restoring its snapshot. */
    private void restartWithALaggingReplica() {
        createBesideManyGroups(GroupSpec.of("a", "sum").withHosts("h1", "h2", "h3"));
        run(node("h1").admin().transferLeadership(H1));
        hosts.crash("h3");
        run(hosts.backgroundClient()
                .group("a", new Sum())
                .submitAll(Flux.just(1L).repeat(2 * SNAPSHOT_ENTRIES)));
        hosts.advance(Duration.ofSeconds(2));
        hosts.simulator().host("h3").install(Map.of("sum", group -> new SlowlyRestoringSum()));
        hosts.restart("h3");
        hosts.advance(Duration.ofSeconds(2));
        assertLagsBehind(H1);
    }

    private void assertLagsBehind(NodeId leader) {
        assertThat(node("h3").status().leader()).contains(leader);
        assertThat(node("h3").health().isReady()).as("the replica is ready").isFalse();
        assertThat(host("h3").health().isReady()).as("the host is ready").isFalse();
    }

    @Test
    void restartedHostWaitsForAReplicaWhoseNewLeaderIsNotReportedYet() {
        restartWithALaggingReplica();
        // So h1 reports that it no longer leads before h2 reports that it does.
        process("h2").clockRate(0.4);

        for (int round = 0; round < 4; round++) {
            NodeId next = round % 2 == 0 ? H2 : H1;
            run(node("h1").admin().transferLeadership(next));
            hosts.advance(Duration.ofSeconds(2));
            assertLagsBehind(next);
        }

        mayRestore.tryEmitEmpty().orThrow();
        await(() -> node("h3").health().isReady());
        hosts.advance(PROMPTLY);
        assertThat(host("h3").health().isReady()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartedHostStopsWaitingForAGroupThatHasLostItsMajority(boolean isSilent) {
        // With this group, h3 has something to serve when the catalog loses its majority too.
        run(admin.createGroup(GroupSpec.of("b", "sum").withHosts("h3")));
        restartWithALaggingReplica();

        if (isSilent) {
            hosts.partition("h1", "h2");
        } else {
            hosts.crash("h1");
            hosts.crash("h2");
        }
        // The last report of h1 counts for two election timeouts.
        hosts.advance(TIMING.electionTimeoutMax().multipliedBy(2).plus(PROMPTLY));

        assertThat(node("h3").status().leader()).isEmpty();
        assertThat(host("h3").health().isReady()).isTrue();
    }
}
