package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.test.sim.NetworkModel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A leader that is much slower than its followers hands over, unless that would not help (ADR 0068). */
@Tag("slow")
class SlowLeaderTest {

    private static final Duration DETECTION = Duration.ofSeconds(12);
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration DELAY = Duration.ofMillis(150);
    private static final int FACTOR = 300;

    @Seeds(3)
    void leaderWithASlowDiskHandsOverAndIsNamedUntilItIsFastAgain(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var slow = cluster.leader();

        cluster.slowDisk(slow, FACTOR);
        cluster.advance(DETECTION);

        assertThat(cluster.leader()).isNotSameAs(slow);
        assertThat(sentences(cluster))
                .allMatch(text -> text.matches(".*" + slow.id()
                        + " has a slow disk: a write takes \\d+ ms, against \\d ms on other members.*"));
        assertThat(cluster.nodes()).allMatch(node -> raft(node).diagnosis().isHealthy());

        cluster.slowDisk(slow, 1);
        cluster.advance(Duration.ofSeconds(20));

        assertThat(sentences(cluster)).allMatch(text -> text.endsWith("nothing is wrong"));
    }

    @Seeds(2)
    void slowLeaderIsOnlyReportedIfTheHandoverIsSwitchedOff(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters, spec -> spec.handOverWhenSlow(false));
        var slow = cluster.leader();
        prefer(cluster, slow);
        long term = term(cluster);

        cluster.slowDisk(slow, FACTOR);
        cluster.advance(DETECTION.multipliedBy(2));

        assertThat(term(cluster)).isEqualTo(term);
        assertThat(sentences(cluster)).allMatch(text -> text.contains(slow.id() + " has a slow disk"));

        cluster.slowDisk(slow, 1);
        cluster.advance(Duration.ofSeconds(20));
        cluster.stop(slow).block();
        cluster.restart(slow);
        cluster.advance(Duration.ofSeconds(8));

        assertThat(cluster.leader()).as("no probation follows").isSameAs(slow);
    }

    @Seeds(3)
    void leaderWithSlowLinksHandsOver(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var slow = cluster.leader();

        delayLinks(cluster, slow, DELAY);
        cluster.advance(DETECTION);

        assertThat(cluster.leader()).isNotSameAs(slow);
        assertThat(sentences(cluster)).allMatch(text -> text.contains(slow.id() + " has a slow network link"));
    }

    /** The third site lies between two regions, so it would commit faster. But its inbound links are too narrow. */
    @Seeds(3)
    void leaderDoesNotGiveWayToAMemberThatIsFarBehind(RaftClusters clusters) {
        var cluster = clusters.simulated(
                () -> new Sum() {
                    @Override
                    public Codec<Long> commandCodec() {
                        return Codec.of(
                                n -> ByteBuffer.allocate(8_000).putLong(n).array(), ByteBuffer::getLong);
                    }
                },
                spec -> spec.network(NetworkModel.reliable().withCarriage(NetworkModel.Carriage.CONNECTIONS)));
        cluster.advance(Duration.ofSeconds(4));
        var east = cluster.leader();
        var west = cluster.followers().get(0);
        var third = cluster.followers().get(1);
        delayLinks(cluster, east, Duration.ofMillis(70));
        delayLinks(cluster, third, Duration.ofMillis(28));
        Disposable load = Flux.interval(Duration.ofMillis(40), cluster.scheduler())
                .subscribe(tick -> east.raft().orElseThrow().submit(1L).subscribe());
        cluster.advance(Duration.ofSeconds(4));

        cluster.narrowLink(east, third, 100_000);
        cluster.narrowLink(west, third, 100_000);
        cluster.advance(Duration.ofSeconds(30));

        assertThat(cluster.leader()).isSameAs(east);
        load.dispose();
    }

    @Seeds(3)
    void leaderThatPausesHandsOver(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var slow = cluster.leader();

        cluster.pauseRepeatedly(slow, Duration.ofMillis(300), Duration.ofSeconds(1));
        cluster.advance(Duration.ofSeconds(15));

        assertThat(cluster.leader()).isNotSameAs(slow);
        assertThat(sentences(cluster)).allMatch(text -> text.contains(slow.id() + " is slow because of pauses"));
    }

    @Seeds(2)
    void preferredLeaderThatMostlyPausesHandsOverToAnotherRegionForGood(RaftClusters clusters) {
        leavesForGood(
                clusters,
                (cluster, slow) -> cluster.pauseRepeatedly(slow, Duration.ofMillis(600), Duration.ofMillis(700)));
    }

    @Seeds(2)
    void preferredLeaderWithASlowDiskHandsOverToAnotherRegionForGood(RaftClusters clusters) {
        leavesForGood(clusters, (cluster, slow) -> cluster.slowDisk(slow, 350));
    }

    private static void leavesForGood(
            RaftClusters clusters, BiConsumer<RaftCluster<Long, String, Long>, ClusterNode<Long, String, Long>> fault) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var slow = cluster.leader();
        prefer(cluster, slow);
        cluster.nodes().forEach(node -> delayLinks(cluster, node, Duration.ofMillis(70)));
        cluster.advance(Duration.ofSeconds(4));

        fault.accept(cluster, slow);
        cluster.advance(Duration.ofSeconds(45));
        assertThat(cluster.leader()).isNotSameAs(slow);
        long term = term(cluster);
        cluster.advance(LONG);

        assertThat(term(cluster)).isEqualTo(term);
    }

    @Seeds(3)
    void shortSlownessCausesNoHandover(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        long term = term(cluster);

        for (int i = 0; i < 4; i++) {
            cluster.slowDisk(cluster.leader(), FACTOR);
            cluster.advance(Duration.ofSeconds(2));
            cluster.slowDisk(cluster.leader(), 1);
            cluster.advance(Duration.ofSeconds(10));
        }

        assertThat(term(cluster)).isEqualTo(term);
    }

    @Seeds(2)
    void snapshotThatSlowsTheLeadersDiskCausesNoHandover(RaftClusters clusters) {
        Duration snapshotTime = Duration.ofSeconds(20);
        AtomicReference<Mono<?>> pause = new AtomicReference<>(Mono.empty());
        RaftCluster<Long, String, Long> cluster = clusters.simulated(() -> new Sum() {
            @Override
            public Publisher<ByteBuffer> snapshot() {
                return Flux.from(super.snapshot()).delaySubscription(pause.getAndSet(Mono.empty()));
            }
        });
        var leader = cluster.leader();
        load(cluster);
        cluster.advance(Duration.ofSeconds(3));
        long term = term(cluster);

        pause.set(Mono.delay(snapshotTime, cluster.scheduler()));
        cluster.slowDisk(leader, FACTOR);
        cluster.drive(raft(leader).admin().takeSnapshot()).block();

        assertThat(cluster.elapsed()).isGreaterThan(snapshotTime);
        assertThat(term(cluster)).isEqualTo(term);
    }

    @Seeds(2)
    void followerThatCatchesUpIsNotCalledSlow(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var leader = cluster.leader().raft().orElseThrow();
        var follower = cluster.followers().get(0);
        cluster.stop(follower).block();
        cluster.drive(leader.submitAll(Flux.range(0, 12_000).map(number -> 1L))).blockLast();
        cluster.advance(Duration.ofSeconds(3));

        cluster.restart(follower);
        cluster.nodes().forEach(node -> cluster.narrowDisk(node, 50_000));
        for (int second = 0; second < 20; second++) {
            cluster.advance(Duration.ofSeconds(1));
            assertThat(leader.diagnosis().sentence()).doesNotContain("slow");
        }
    }

    @Seeds(2)
    void leaderWhoseDiskHangsAgainAndAgainHandsOver(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var slow = cluster.leader();

        for (int hang = 0; hang < 6; hang++) {
            cluster.stallDisk(slow);
            cluster.advance(Duration.ofSeconds(2));
            cluster.resumeDisk(slow);
            cluster.advance(Duration.ofSeconds(8));
        }

        assertThat(cluster.leader()).isNotSameAs(slow);
    }

    @Seeds(2)
    void slowLeaderStaysIfEveryMajorityNeedsASlowDisk(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        long term = term(cluster);

        cluster.slowDisk(cluster.leader(), FACTOR);
        cluster.crash(cluster.followers().get(0));
        cluster.advance(Duration.ofSeconds(30));

        assertThat(term(cluster)).isEqualTo(term);
        assertThat(cluster.nodes())
                .filteredOn(ClusterNode::isUp)
                .allMatch(node -> raft(node).health().isReady());
    }

    @Seeds(3)
    void handoversEndIfTheSlownessFollowsTheLeadership(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        long term = term(cluster);

        List<ClusterNode<?, ?, ?>> busy = new ArrayList<>();
        for (int second = 0; second < LONG.toSeconds(); second++) {
            var leader = cluster.awaitLeader().blockOptional().orElseThrow();
            if (!busy.contains(leader)) {
                busy.forEach(node -> cluster.pauseRepeatedly(node, Duration.ZERO, Duration.ofSeconds(1)));
                busy.clear();
                busy.add(leader);
                cluster.pauseRepeatedly(leader, Duration.ofMillis(250), Duration.ofMillis(500));
            }
            cluster.advance(Duration.ofSeconds(1));
        }

        assertThat(term(cluster)).isEqualTo(term + 1);
    }

    @Seeds(2)
    void slowLeaderHandsOverJustAfterAFollowerHasRecovered(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var leader = cluster.leader();
        var follower = cluster.followers().get(0);
        cluster.pauseRepeatedly(follower, Duration.ofMillis(250), Duration.ofMillis(500));
        cluster.advance(Duration.ofSeconds(8));
        cluster.pauseRepeatedly(follower, Duration.ZERO, Duration.ofMillis(500));

        delayLinks(cluster, leader, DELAY);
        cluster.advance(Duration.ofSeconds(20));

        assertThat(cluster.leader()).isNotSameAs(leader);
    }

    @Seeds(2)
    void preferredLeaderHandsOverIfItsLinksAreTooNarrowForTheLoad(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var preferred = cluster.leader();
        prefer(cluster, preferred);
        var caller = preferred.raft().orElseThrow();
        Flux.interval(Duration.ofMillis(2), cluster.scheduler())
                .subscribe(tick -> caller.submit(1L).onErrorComplete().subscribe());

        cluster.followers().forEach(follower -> cluster.narrowLink(preferred, follower, 20_000));
        cluster.advance(Duration.ofSeconds(20));

        assertThat(cluster.leader()).isNotSameAs(preferred);
    }

    @Seeds(2)
    void preferredLeaderWithSlowLinksStaysIfDisksHangOnce(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var preferred = cluster.leader();
        var followers = cluster.followers();
        prefer(cluster, preferred);
        delayLinks(cluster, preferred, Duration.ofMillis(80));
        cluster.advance(DETECTION);

        for (var hanging : List.of(followers, List.of(preferred))) {
            hanging.forEach(cluster::stallDisk);
            cluster.advance(Duration.ofMillis(2_500));
            hanging.forEach(cluster::resumeDisk);
            cluster.advance(DETECTION);

            assertThat(cluster.leader()).isSameAs(preferred);
        }
    }

    @Seeds(2)
    void farLeaderHandsOverWithoutAProblemButStaysIfAnOperatorChoosesIt(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);
        var far = cluster.node(1);
        delayLinks(cluster, far, Duration.ofMillis(80));
        cluster.advance(Duration.ofSeconds(20));
        assertThat(cluster.leader()).isNotSameAs(far);

        cluster.drive(raft(cluster.leader()).admin().transferLeadership(far.id()))
                .block();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(cluster.leader()).isSameAs(far);
        assertThat(sentences(cluster)).allMatch(text -> text.endsWith("nothing is wrong"));
    }

    @Seeds(2)
    void preferredLeaderKeepsLeadingOverSlowLinksUntilAnOperatorTransfers(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var preferred = cluster.followers().get(0);
        delayLinks(cluster, preferred, DELAY);
        prefer(cluster, preferred);
        cluster.advance(Duration.ofSeconds(30));
        assertThat(cluster.leader()).isSameAs(preferred);

        cluster.drive(raft(preferred).admin().transferLeadership()).block();
        long term = term(cluster);
        cluster.advance(LONG);
        assertThat(term(cluster)).isEqualTo(term);
        var successor = cluster.leader();
        cluster.stop(successor).block();
        cluster.restart(successor);
        cluster.advance(Duration.ofSeconds(30));
        assertThat(cluster.leader()).isNotSameAs(preferred);

        cluster.heal();
        cluster.advance(Duration.ofMinutes(1));
        assertThat(cluster.leader()).isSameAs(preferred);
    }

    @Seeds(2)
    void preferredLeaderWithASlowDiskReturnsOnlyWhenThatIsFastAlsoIfNothingIsWritten(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);
        var preferred = cluster.leader();
        prefer(cluster, preferred);
        Disposable load = load(cluster);
        cluster.slowDisk(preferred, FACTOR);
        cluster.advance(Duration.ofSeconds(4));

        cluster.drive(raft(preferred).admin().transferLeadership()).block();
        load.dispose();
        long term = term(cluster);
        cluster.advance(Duration.ofMinutes(3));
        assertThat(term(cluster)).isEqualTo(term);

        cluster.slowDisk(preferred, 1);
        cluster.advance(Duration.ofSeconds(70));
        assertThat(cluster.leader()).isSameAs(preferred);
    }

    @Seeds(4)
    void slowFollowerIsNotChosenAsTheSuccessor(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var first = cluster.leader();
        var fast = cluster.followers().get(1);
        cluster.slowDisk(cluster.followers().get(0), FACTOR / 3);
        cluster.advance(DETECTION);

        StepVerifier.create(cluster.drive(raft(first).admin().transferLeadership()))
                .expectNext(fast.id())
                .verifyComplete();
        cluster.advance(Duration.ofSeconds(2));
        cluster.stop(fast).block();

        assertThat(cluster.awaitLeader().block()).isSameAs(first);
    }

    @Seeds(2)
    void busyGroupsLeaveASlowHostAndTheBalancingBringsThemBackAfterItsProbation(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("sum", group -> new Sum()), spec -> {});
        List<String> names = List.of("a", "b", "c");
        names.forEach(name -> hosts.createGroup(GroupSpec.of(name, "sum")).block());
        hosts.awaitBalance().block();
        Disposable load = Flux.interval(Duration.ofMillis(200), hosts.scheduler())
                .flatMapIterable(tick -> names)
                .subscribe(name -> hosts.backgroundClient()
                        .group(name, new Sum())
                        .submit(1L)
                        .onErrorComplete()
                        .subscribe());

        hosts.slowDisk("h2", FACTOR);
        hosts.advance(Duration.ofSeconds(15));
        for (int second = 0; second < 30; second++) {
            assertThat(leaders(hosts)).hasSize(3).doesNotContain("h2");
            hosts.advance(Duration.ofSeconds(1));
        }

        hosts.slowDisk("h2", 1);
        hosts.advance(Duration.ofSeconds(30));
        assertThat(leaders(hosts)).doesNotContain("h2");
        hosts.advance(Duration.ofSeconds(30));
        assertThat(leaders(hosts)).containsExactlyInAnyOrder("h1", "h2", "h3");
        load.dispose();
    }

    private static List<String> leaders(HostCluster hosts) {
        return hosts.host("h1").orElseThrow().placement().groups().values().stream()
                .flatMap(group -> group.leader().leader().stream())
                .map(NodeId::value)
                .toList();
    }

    private static RaftCluster<Long, String, Long> loaded(RaftClusters clusters) {
        return loaded(clusters, spec -> {});
    }

    private static RaftCluster<Long, String, Long> loaded(RaftClusters clusters, Consumer<RaftClusterSpec> spec) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new, spec);
        cluster.submit(1L).then(cluster.awaitConverged()).block();
        load(cluster);
        cluster.advance(Duration.ofSeconds(3));
        return cluster;
    }

    private static Disposable load(RaftCluster<Long, String, Long> cluster) {
        var client = cluster.backgroundClient("load");
        return Flux.interval(Duration.ofMillis(200), cluster.scheduler())
                .subscribe(tick -> client.submit(1L).onErrorComplete().subscribe());
    }

    private static void delayLinks(RaftCluster<?, ?, ?> cluster, ClusterNode<?, ?, ?> node, Duration delay) {
        cluster.nodes().stream().filter(other -> !other.equals(node)).forEach(other -> {
            cluster.slowLink(node, other, delay);
            cluster.slowLink(other, node, delay);
        });
    }

    static void prefer(RaftCluster<?, ?, ?> cluster, ClusterNode<?, ?, ?> node) {
        cluster.leader()
                .members(Members.of("n1", "n2", "n3").ledBy(node.id().value()))
                .blockLast();
    }

    static long term(RaftCluster<?, ?, ?> cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.status().stream())
                .mapToLong(RaftStatus::term)
                .max()
                .orElseThrow();
    }

    private static List<String> sentences(RaftCluster<?, ?, ?> cluster) {
        return cluster.nodes().stream()
                .map(node -> raft(node).diagnosis().sentence())
                .toList();
    }

    private static RaftNode<?, ?, ?> raft(ClusterNode<?, ?, ?> node) {
        return node.raft().orElseThrow();
    }
}
