package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.NetworkModel.Carriage;
import io.github.reactiveraft.test.sim.SimGroup;
import io.github.reactiveraft.test.sim.SimProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

/** What the loss and the return of a host cost its idle groups. */
@Tag("slow")
class IdleGroupsTest {

    private static final GroupSpec A = GroupSpec.of("a", "sum");

    private HostCluster hosts = cluster(3);

    private static HostCluster cluster(int hostCount) {
        return HostCluster.simulated(
                Map.of("sum", group -> new Sum()),
                spec -> spec.wrongClocks()
                        .seed(1)
                        .nodes(hostCount)
                        .network(NetworkModel.reliable().withCarriage(Carriage.CONNECTIONS)));
    }

    private void create(GroupSpec spec) {
        HostAdmin admin = hosts.backgroundClient().admin();
        StepVerifier.create(hosts.drive(admin.resumeBalancing()
                        .thenMany(admin.createGroup(spec))
                        .thenMany(admin.awaitBalance())
                        .then(admin.pauseBalancing())))
                .verifyComplete();
        hosts.advance(Duration.ofSeconds(2));
    }

    private Stream<RaftNode<?, ?, ?>> nodes(String... names) {
        return Stream.of(names)
                .map(name -> hosts.host(name).orElseThrow())
                .flatMap(host ->
                        host.placement().groups().keySet().stream().flatMap(group -> host.replica(group).stream()))
                .map(LocalReplica::node);
    }

    private List<Long> leaderTerms(String... names) {
        return nodes(names)
                .map(RaftNode::status)
                .filter(status -> status.role() == Role.LEADER)
                .map(RaftStatus::term)
                .toList();
    }

    private String leader() {
        return Stream.of("h1", "h2", "h3")
                .filter(name -> !leaderTerms(name).isEmpty())
                .findAny()
                .orElseThrow();
    }

    private String crashAFollower() {
        String follower = leaderTerms("h1").isEmpty() ? "h1" : "h2";
        hosts.crash(follower);
        hosts.advance(Duration.ofSeconds(5));
        return follower;
    }

    @Test
    void restartedFollowerRejoinsInAFewSteps() {
        create(A);
        String follower = crashAFollower();
        SimGroup group = hosts.simulator().group(hosts.simulator().groups().get(0));
        long before = group.stepCount();

        hosts.restart(follower);
        hosts.advance(Duration.ofSeconds(10));

        assertThat(group.stepCount() - before).isLessThanOrEqualTo(15);
        assertThat(nodes("h1", "h2", "h3"))
                .hasSize(3)
                .allMatch(node -> node.health().isReady());
    }

    @Test
    @Tag("sweep")
    void replicaWhoseElectionWaitsRemembersWhyItHasNoLeader() {
        create(A.withShards(70).withHosts("h1", "h3"));
        hosts.wipe("h3");
        hosts.restart("h3");
        hosts.advance(Duration.ofSeconds(12));

        for (int i = 0; i < 5; i++) {
            hosts.advance(Duration.ofSeconds(1));
            assertThat(nodes("h1"))
                    .hasSize(70)
                    .extracting(node -> node.diagnosis().cause())
                    .containsOnly(Diagnosis.Cause.DATA_LOST);
        }
    }

    @Test
    void idleLeaderDoesNotCountOnADeadFollower() {
        create(A);
        String leader = leader();
        crashAFollower();

        assertTransfersAtOnce(nodes(leader).findAny().orElseThrow());
    }

    private void assertTransfersAtOnce(RaftNode<?, ?, ?> node) {
        StepVerifier.create(hosts.drive(node.admin()
                        .transferLeadership()
                        .timeout(Duration.ofMillis(300), hosts.scheduler())
                        .then()))
                .verifyComplete();
    }

    @Test
    void idleLeaderNamesADeadFollowerUntilItIsBack() {
        create(A);
        RaftNode<?, ?, ?> leader = nodes(leader()).findAny().orElseThrow();
        String follower = crashAFollower();

        assertThat(leader.diagnosis().cause()).isEqualTo(Diagnosis.Cause.UNREACHABLE);
        assertThat(leader.diagnosis().members()).containsExactly(NodeId.of(follower));

        hosts.restart(follower);
        hosts.advance(Duration.ofSeconds(2));

        assertThat(leader.diagnosis().cause()).isEqualTo(Diagnosis.Cause.HEALTHY);
    }

    @Test
    void commandDoesNotHideThatAFollowerIsCutOff() {
        create(A);
        RaftNode<?, ?, ?> leader = nodes(leader()).findAny().orElseThrow();
        hosts.partition(leader().equals("h3") ? "h2" : "h3");
        hosts.advance(Duration.ofSeconds(10));

        StepVerifier.create(hosts.group("a", new Sum()).submit(1L))
                .expectNext(1L)
                .verifyComplete();

        assertThat(leader.diagnosis().cause()).isEqualTo(Diagnosis.Cause.UNREACHABLE);
    }

    @Test
    void formerLeaderThatDiesIsNotSaidToSendRequests() {
        create(A);
        String former = leader();
        assertTransfersAtOnce(nodes(former).findAny().orElseThrow());
        hosts.advance(Duration.ofMillis(700));
        RaftNode<?, ?, ?> leader = nodes(leader()).findAny().orElseThrow();

        hosts.crash(former);
        hosts.advance(Duration.ofSeconds(2));

        assertThat(leader.diagnosis().cause()).isEqualTo(Diagnosis.Cause.UNREACHABLE);
    }

    @Test
    void leaderNoticesADeadFollowerWhileAnotherStaysBehind() {
        hosts = cluster(5);
        create(A.withReplicas(5));
        String[] all = {"h1", "h2", "h3", "h4", "h5"};
        RaftNode<?, ?, ?> leader = nodes(all)
                .filter(node -> node.status().role() == Role.LEADER)
                .findAny()
                .orElseThrow();
        List<String> followers =
                Stream.of(all).filter(name -> leaderTerms(name).isEmpty()).toList();
        String behind = followers.get(3);
        hosts.crash(behind);
        StepVerifier.create(hosts.group("a", new Sum()).submit(1L))
                .expectNext(1L)
                .verifyComplete();
        hosts.advance(Duration.ofSeconds(2));
        hosts.restart(behind);
        hosts.simulator()
                .simulation()
                .runUntil(
                        () -> hosts.host(behind)
                                .flatMap(host -> host.replica("a"))
                                .isPresent(),
                        Duration.ofSeconds(5));
        hosts.simulator().host(behind).process().orElseThrow().stallFiles(true);
        hosts.advance(Duration.ofSeconds(3));

        hosts.crash(followers.get(0));
        hosts.advance(Duration.ofSeconds(3));

        assertTransfersAtOnce(leader);
    }

    @Test
    void idleReplicaForgetsThatItsProcessWasPaused() {
        create(A);
        StepVerifier.create(hosts.group("a", new Sum()).submit(1L))
                .expectNext(1L)
                .verifyComplete();
        SimProcess process = hosts.simulator().host("h1").process().orElseThrow();
        RaftNode<?, ?, ?> node = nodes("h1").findAny().orElseThrow();
        process.pause();
        hosts.advance(Duration.ofSeconds(2));
        process.resume();
        hosts.advance(Duration.ofSeconds(1));
        assertThat(node.diagnosis().sentence()).contains("paused");

        hosts.advance(Duration.ofSeconds(15));

        assertThat(node.diagnosis().sentence()).doesNotContain("paused");
    }

    @Test
    @Tag("sweep")
    void followersThatAreCutOffAreUnreadyWhileTheirElectionsWait() {
        create(A.withShards(150));
        List<RaftNode<?, ?, ?>> followers = nodes("h1")
                .filter(node -> node.status().role() == Role.FOLLOWER)
                .toList();

        hosts.partition("h1");
        hosts.advance(Duration.ofMillis(1600));

        assertThat(followers.stream().map(node -> node.health().readiness())).containsOnly(Health.Readiness.DEGRADED);
    }

    @Test
    void groupsThatCannotElectALeaderDoNotDelayOthers() {
        create(A.withShards(70).withHosts("h1", "h3"));
        create(GroupSpec.of("c", "sum").withShards(70).withHosts("h2", "h3"));
        hosts.wipe("h3");
        hosts.advance(Duration.ofSeconds(3));
        hosts.restart("h3");
        hosts.advance(Duration.ofSeconds(10));
        assertThat(leaderTerms("h1", "h2", "h3")).isEmpty();

        StepVerifier.create(hosts.drive(hosts.backgroundClient()
                        .admin()
                        .createGroup(GroupSpec.of("b", "sum").withHosts("h1", "h2"))
                        .then()
                        .timeout(Duration.ofSeconds(2), hosts.scheduler())))
                .verifyComplete();
    }

    @Test
    void idleLeaderStepsDownWhenTheOthersFallSilent() {
        create(A);
        String leader = leader();

        hosts.partition(leader);
        hosts.advance(Duration.ofSeconds(3));

        assertThat(leaderTerms(leader)).isEmpty();
    }

    @Test
    void manyLeadersAreReplacedInPortions() {
        create(A.withShards(300));

        hosts.crash("h1");
        hosts.advance(Duration.ofMillis(260));
        assertThat(leaderTerms("h2", "h3")).hasSizeBetween(250, 295);

        hosts.advance(Duration.ofMillis(200));
        assertThat(leaderTerms("h2", "h3")).hasSize(300);
    }
}
