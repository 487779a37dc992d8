package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.MemberStep.Kind;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.SnapshotPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

@DisplayName("thesis §4: the members of a running cluster change")
class MembersTest {

    private final RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(Sum::new, spec -> spec.newcomers(2));

    private static List<String> told(List<MemberStep> steps) {
        return steps.stream()
                .filter(step -> step.kind() != Kind.CATCHING_UP)
                .map(MemberStep::toString)
                .toList();
    }

    private List<String> change(ClusterNode<Long, String, Long> through, Members wanted) {
        return told(Objects.requireNonNull(through.members(wanted).collectList().block()));
    }

    private static Members now(ClusterNode<Long, String, Long> node) {
        return Objects.requireNonNull(node.members().block());
    }

    private void add(long delta, long sum) {
        StepVerifier.create(cluster.submit(delta)).expectNext(sum).verifyComplete();
    }

    @Test
    void clusterGrowsAndGoesOnWithoutItsInitialMembers() {
        add(1, 1);

        assertThat(change(cluster.node(1), Members.of("n1", "n2", "n3", "n4", "n5")))
                .containsExactly(
                        "n4 was added as a learner", "n5 was added as a learner", "n4 votes now", "n5 votes now");
        add(2, 3);
        assertThat(change(cluster.node(4), Members.of("n3", "n4", "n5")))
                .containsExactly("n1 votes no more", "n2 votes no more", "n1 was removed", "n2 was removed");

        cluster.crash(cluster.node(1));
        cluster.crash(cluster.node(2));
        add(4, 7);
        cluster.crash(cluster.node(3));
        add(8, 15);
    }

    @Test
    void newMemberVotesAfterARestart() {
        change(cluster.node(1), Members.of("n1", "n2", "n3", "n4"));
        cluster.restart(cluster.node(4));
        cluster.crash(cluster.node(1));

        add(1, 1);
        assertThat(now(cluster.node(4)).voters()).hasSize(4);
    }

    @Test
    void sameMembersAgainChangeNothing() {
        add(1, 1);
        long before = now(cluster.leader()).version();

        assertThat(change(cluster.node(2), Members.of("n1", "n2", "n3"))).isEmpty();
        assertThat(now(cluster.leader()).version()).isEqualTo(before);
    }

    @Test
    void nodeThatDoesNotRunIsNotAdded() {
        cluster.crash(cluster.node(4));

        StepVerifier.create(cluster.node(1).members(Members.of("n1", "n2", "n3", "n4")))
                .verifyErrorSatisfies(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining("n4 cannot be added"));
    }

    @Test
    void changeThatWouldLeaveNoMajorityIsRefusedWithNames() {
        change(cluster.node(1), now(cluster.node(1)).withLearner("n4"));
        ClusterNode<Long, String, Long> leader = cluster.leader();
        ClusterNode<Long, String, Long> dead = cluster.followers().get(0);
        cluster.crash(dead);
        cluster.advance(Duration.ofSeconds(2));

        requireRejected(
                leader, Members.of(leader.id().value(), dead.id().value()), "[" + dead.id() + "] do not answer");
    }

    /** In a cluster with an id, every member has shown that it knows changes. */
    @Test
    void firstChangeDoesNotWaitForAMemberThatIsDown() {
        add(1, 1);
        ClusterNode<Long, String, Long> dead = cluster.followers().get(0);
        cluster.crash(dead);

        assertThat(change(cluster.leader(), Members.of("n1", "n2", "n3", "n4"))).contains("n4 votes now");
        change(cluster.leader(), now(cluster.leader()).without(dead.id().value()));
        add(2, 3);
    }

    private static void requireRejected(ClusterNode<Long, String, Long> node, Members wanted, String message) {
        StepVerifier.create(node.members(wanted))
                .verifyErrorSatisfies(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining(message));
    }

    @Test
    void secondOfTwoOperatorsIsTold() {
        Members read = now(cluster.node(1));
        change(cluster.node(1), read.with("n4"));

        StepVerifier.create(cluster.node(2).members(read.with("n5")))
                .verifyErrorSatisfies(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining("have been changed since they were read"));
        assertThat(now(cluster.node(2)).voters()).hasSize(4);
    }

    @Test
    void preferredLeaderOutlivesTheFirstChangeOfVoters() {
        change(cluster.node(1), now(cluster.node(1)).ledBy("n2"));
        RaftNode<Long, String, Long> node = cluster.node(1).raft().orElseThrow();
        node.admin().changeMembers(now(cluster.node(1)).with("n4")).subscribe();

        for (int step = 0; step < 100; step++) {
            cluster.advance(Duration.ofMillis(10));
            assertThat(now(cluster.node(1)).preferred()).hasToString("[n2]");
        }
        assertThat(now(cluster.node(1)).voters()).hasSize(4);
    }

    /** Who got no answer asks again, and by then the version is another. */
    @Test
    void repeatedRequestIsNoSecondChange() {
        Members wanted = now(cluster.node(1)).with("n4");
        change(cluster.node(1), wanted);

        assertThat(change(cluster.node(2), wanted)).isEmpty();
    }

    /** The new member dies before it has the log: the change waits, and the former members are the way out. */
    @Test
    void changeIsCancelledThoughTheNewMemberIsDead() {
        add(1, 1);
        ClusterNode<Long, String, Long> leader = cluster.leader();
        cluster.slowLink(leader, cluster.node(4), Duration.ofMillis(400));
        StepVerifier.create(leader.members(Members.of("n1", "n2", "n3", "n4")).take(1))
                .expectNextCount(1)
                .verifyComplete();
        cluster.crash(cluster.node(4));

        assertThat(change(leader, Members.of("n1", "n2", "n3"))).containsExactly("n4 was removed");
        add(2, 3);
    }

    /** The new voters have no majority without it, so a leader that stepped down would have no successor. */
    @Test
    void changeIsCancelledThoughTheNewMemberDiesAsItGetsItsVote() {
        add(1, 1);
        ClusterNode<Long, String, Long> leader = cluster.leader();
        change(leader, now(leader).withLearner("n4"));
        cluster.pause(cluster.node(4));
        StepVerifier.create(leader.members(Members.of(leader.id().value(), "n4"))
                        .filter(step -> step.kind() == Kind.PROMOTED)
                        .take(1))
                .expectNextCount(1)
                .verifyComplete();
        cluster.advance(Duration.ofSeconds(5));

        add(2, 3);
        assertThat(change(leader, Members.of("n1", "n2", "n3"))).containsExactly("n4 was removed");
    }

    @Test
    void changeIsReplacedByOneThatOnlyPrefersAnotherLeader() {
        add(1, 1);
        Members four = Members.of("n1", "n2", "n3", "n4");
        cluster.slowLink(cluster.leader(), cluster.node(4), Duration.ofMillis(400));
        RaftNode<Long, String, Long> node = cluster.leader().raft().orElseThrow();

        StepVerifier.create(cluster.drive(node.admin()
                        .changeMembers(four.ledBy("n2"))
                        .concatMap(step ->
                                step.kind() == Kind.ADDED ? node.admin().changeMembers(four.ledBy("n3")) : Flux.empty())
                        .then()))
                .verifyErrorSatisfies(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Unavailable.class)
                        .hasMessageContaining("led by [n3]"));
    }

    @Test
    void nextLeaderGoesOnWithTheChange() {
        add(1, 1);
        ClusterNode<Long, String, Long> leader = cluster.leader();
        cluster.slowLink(leader, cluster.node(4), Duration.ofMillis(400));
        StepVerifier.create(leader.members(Members.of("n1", "n2", "n3", "n4")).take(1))
                .expectNextCount(1)
                .verifyComplete();
        cluster.crash(leader);
        cluster.advance(Duration.ofSeconds(5));

        Members now = now(cluster.leader());

        assertThat(now.voters()).hasSize(4);
        assertThat(cluster.leader().id()).isNotEqualTo(leader.id());
    }

    /** It serves until the others can decide without it, and then hands over. */
    @Test
    void leaderRemovesItself() {
        add(1, 1);
        ClusterNode<Long, String, Long> leader = cluster.leader();

        assertThat(change(leader, now(cluster.node(1)).without(leader.id().value())))
                .containsExactly(leader.id() + " votes no more", leader.id() + " was removed");
        add(2, 3);
        assertThat(cluster.leader().id()).isNotEqualTo(leader.id());
        assertThat(now(cluster.leader()).voters()).hasSize(2);
    }

    @Test
    void learnerHasTheStateButNoVote() {
        add(1, 1);
        change(cluster.node(1), now(cluster.node(1)).withLearner("n4"));
        StepVerifier.create(cluster.node(4).read("sum")).expectNext(1L).verifyComplete();

        cluster.crash(cluster.node(1));
        cluster.crash(cluster.node(2));
        cluster.advance(Duration.ofSeconds(5));

        assertThat(cluster.node(3).isLeader()).isFalse();
        assertThat(cluster.node(4).isLeader()).isFalse();
    }

    /** A snapshot has no entry that brought the members; the version is the same all the same. */
    @Test
    void versionOutlivesSnapshotsAndLeaders() {
        RaftCluster<Long, String, Long> compacting = RaftCluster.simulated(
                Sum::new, spec -> spec.newcomers(1).snapshots(new SnapshotPolicy(20, Long.MAX_VALUE, 5)));
        Members read = now(compacting.node(1));
        StepVerifier.create(Flux.range(0, 60).concatMap(n -> compacting.submit(1L)))
                .expectNextCount(60)
                .verifyComplete();
        for (ClusterNode<Long, String, Long> node : compacting.nodes()) {
            compacting.restart(node);
            StepVerifier.create(compacting.submit(1L)).expectNextCount(1).verifyComplete();
        }

        assertThat(compacting.node(2).members(read.with("n4")).collectList().block())
                .isNotEmpty();
    }

    @Test
    void planTellsWhatEachStepSurvives() {
        add(1, 1);
        RaftNode<Long, String, Long> node = cluster.node(1).raft().orElseThrow();

        List<String> steps = cluster.drive(
                        node.admin().planChange(Members.of("n1", "n4")).map(PlannedStep::toString))
                .collectList()
                .block();

        assertThat(steps)
                .containsExactly(
                        "[n1, n2, n3], learners [n4]: survives 1 failure",
                        "[n1, n2, n3] and [n1, n4]: survives 0 failures",
                        "[n1, n4], learners [n2, n3]: survives 0 failures",
                        "[n1, n4]: survives 0 failures");
        assertThat(cluster.drive(node.admin().planChange(Members.of("n1", "n2", "n3")))
                        .collectList()
                        .block())
                .isEmpty();
    }

    @Test
    void nodeThatHasEndedSaysSo() {
        add(1, 1);
        RaftNode<Long, String, Long> node = cluster.node(1).raft().orElseThrow();
        StepVerifier.create(cluster.stop(cluster.node(1))).verifyComplete();

        StepVerifier.create(node.admin().members()).verifyError(RaftException.Closed.class);
        StepVerifier.create(node.admin().changeMembers(Members.of("n1"))).verifyError(RaftException.Closed.class);
    }
}
