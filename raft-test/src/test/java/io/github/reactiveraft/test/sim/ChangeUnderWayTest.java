package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.Sum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

@DisplayName("What operators, clients and absent members make of a change of the members")
@ParameterizedClass(name = "at feature level {0}")
@ValueSource(ints = {0, 1})
class ChangeUnderWayTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** n1 leads. */
    private final SimCluster<Long, String, Long> cluster;

    private final int featureLevel;

    ChangeUnderWayTest(int featureLevel) {
        this.featureLevel = featureLevel;
        this.cluster = SimCluster.of(
                Sum::new,
                spec -> spec.nodes(5)
                        .maxFeatureLevel(featureLevel)
                        .electionsInOrder()
                        .disks(StorageSettings.defaults().withSegmentBytes(1 << 16))
                        .settings(RaftSettings.Spec::readmitEmptyMembers));
    }

    @BeforeEach
    void start() {
        cluster.startAll();
        cluster.advance(Duration.ofSeconds(3));
        result(node(0).admin().changeMembers(members().ledBy("n1")).then(node(0).submit(1L)));
        await(() -> cluster.isLeader(0));
    }

    private RaftNode<Long, String, Long> node(int number) {
        return cluster.node(number).orElseThrow();
    }

    private void await(BooleanSupplier condition) {
        assertThat(cluster.runUntil(condition, LIMIT)).isTrue();
    }

    private <T> T result(Mono<T> call) {
        CompletableFuture<T> result = call.toFuture();
        await(result::isDone);
        return result.join();
    }

    private Members members() {
        return result(node(0).admin().members());
    }

    private Membership committed() {
        return cluster.checks().membership();
    }

    /** Returns when it has lost its vote. */
    private void wipe(int node) {
        cluster.kill(node);
        cluster.renew(node, false);
        cluster.boot(node);
        await(() -> !counts(node));
    }

    /** With an id, the member stays a voter, and only its directory is taken out of the membership. */
    private boolean counts(int node) {
        NodeId id = cluster.id(node);
        return committed().hasVoter(id) && (featureLevel == 0 || committed().dataOf(id) != 0);
    }

    private void readmit(int node) {
        wipe(node);
        await(() -> counts(node) && committed().target() == null);
    }

    @Test
    void memberThatWasAwayFollowsALeaderThatWasTakenInAgain() {
        cluster.kill(4);
        readmit(1);
        result(node(0).admin().changeMembers(members().ledBy("n2")).then());
        await(() -> cluster.isLeader(1));
        result(node(1).submit(2L));

        cluster.boot(4);

        await(() -> cluster.applied(4).size() == 2);
        cluster.advance(Duration.ofSeconds(5));
        assertThat(node(1).status().problem()).as("n5 has refused it before").isEmpty();
    }

    /** Of the three that are left, only n2 has the whole log. */
    @Test
    void memberThatWasAwayElectsOneThatWasTakenInAgain() {
        cluster.disconnect(4);
        readmit(1);
        cluster.advance(Duration.ofSeconds(1));
        cluster.disconnect(3);
        result(node(0).submit(2L));
        cluster.kill(0);
        cluster.kill(2);

        cluster.connect(3);
        cluster.connect(4);

        await(() -> cluster.applied(4).size() == 2);
    }

    @Test
    void membersThatWereReadDuringAReadmissionTakeNobodysVote() {
        wipe(1);
        cluster.kill(1);
        cluster.advance(Duration.ofSeconds(1));
        Members read = members();

        if (featureLevel == 0) {
            assertThatThrownBy(() -> result(
                            node(0).admin().changeMembers(read.without("n5")).then()))
                    .hasCauseInstanceOf(RaftException.Rejected.class)
                    .hasMessageContaining("[n2] would stay without a vote");
        } else {
            assertThat(read.voters()).contains(cluster.id(1));
        }
        result(node(0).admin().changeMembers(read.without("n2")).then());
        assertThat(members()).hasToString("[n1, n3, n4, n5] led by [n1]");
    }

    /** The first entry of a change names only its target: voters and learners are still the same. */
    @Test
    void secondOperatorIsToldThoughTheFirstHasOnlyBegun() {
        result(node(0).admin().changeMembers(members().withLearner("n5")).then());
        cluster.kill(4);
        cluster.advance(Duration.ofSeconds(1));
        Members read = members();
        node(0).admin().changeMembers(read.with("n5")).subscribe();
        cluster.advance(Duration.ofSeconds(1));

        assertThatThrownBy(() ->
                        result(node(0).admin().changeMembers(read.without("n5")).then()))
                .hasMessageContaining("have been changed since they were read");
    }

    /** The leader hands over after five seconds, and has not missed n2 by then. */
    @Test
    void leaderGoesOnIfThePreferredOneDiesBeforeItHasTheWholeLog() {
        result(node(0).admin().changeMembers(members().ledBy("n2")).then());
        cluster.advance(Duration.ofMillis(4_700));
        cluster.kill(1);
        result(node(0).submit(2L));

        cluster.advance(Duration.ofSeconds(2));

        assertThat(result(node(0).submit(4L))).isEqualTo(7);
    }

    /** It still says that it can lead, so the handover begins. */
    @Test
    void leaderGoesOnIfThePreferredOneNeverStoresTheWholeLog() {
        result(node(0).admin().changeMembers(members().ledBy("n2")).then());
        cluster.advance(Duration.ofMillis(4_700));

        cluster.process(1).orElseThrow().stallFiles(true);
        result(node(0).submit(2L));
        cluster.advance(Duration.ofSeconds(2));

        assertThat(result(node(0).submit(4L))).isEqualTo(7);
    }

    @Test
    void removedMemberIsForgottenWithWhatItSaid() {
        wipe(1);
        cluster.kill(4);
        result(node(0).admin().changeMembers(Members.of("n1", "n2", "n3", "n4")).then());
        cluster.advance(Duration.ofSeconds(3));
        List<NodeId> asked = new ArrayList<>();
        cluster.network().observe(new NetworkObserver() {
            @Override
            public void onRequest(NodeId from, NodeId to, RaftRequest request) {
                asked.add(to);
            }
        });

        cluster.advance(Duration.ofSeconds(5));

        assertThat(node(1).status().problem()).isEmpty();
        assertThat(asked).isNotEmpty().doesNotContain(cluster.id(4));
    }

    /** Whoever is told that it is done may stop the former voters. */
    @Test
    void changeIsDoneOnlyWhenItsLastStepIsCommitted() {
        CompletableFuture<Void> done = node(0).admin()
                .changeMembers(members().withLearner("n4").withLearner("n5"))
                .then()
                .toFuture();
        await(() -> committed().isJoint());

        cluster.disconnect(0);
        cluster.advance(Duration.ofSeconds(2));
        assertThat(done).isNotDone();

        cluster.connect(0);
        result(Mono.fromFuture(done));
    }

    /** It would be listed as a voter at its new address, though its vote does not count. */
    @Test
    void nodeWithOtherDataDoesNotMoveAMember() {
        SimCluster<Long, String, Long> strict = SimCluster.of(
                Sum::new,
                spec -> spec.electionsInOrder()
                        .maxFeatureLevel(featureLevel)
                        .disks(StorageSettings.defaults().withSegmentBytes(1 << 16)));
        strict.startAll();
        strict.advance(Duration.ofSeconds(3));
        Membership before = strict.checks().membership();
        strict.kill(2);
        strict.renew(2, false);
        strict.network().move(strict.id(2));
        strict.boot(2);

        strict.advance(Duration.ofSeconds(5));

        assertThat(strict.checks().membership()).isEqualTo(before);
    }

    @Test
    void clientGoesOnWithTheWholeChangeOnAnotherMember() {
        RaftClient<Long, String, Long> client = cluster.client("c1", LIMIT);
        Members wanted = Members.of("n1", "n2", "n3").ledBy("n3");
        Mono<List<String>> steps = Mono.fromFuture(client.admin()
                .changeMembers(wanted)
                .map(MemberStep::toString)
                .collectList()
                .toFuture());
        await(() -> committed().target() != null);

        IntStream.range(0, cluster.size()).forEach(cluster::kill);
        cluster.startAll();

        assertThat(result(steps))
                .containsOnlyOnce("n4 votes no more", "n5 votes no more", "n4 was removed", "n5 was removed");
        assertThat(result(client.admin().members())).hasToString(wanted.toString());
        assertThat(result(client.admin().planChange(wanted).collectList())).isEmpty();
        assertThat(result(client.admin().memberStatuses())).isNotEmpty();
        assertThat(result(client.admin().diagnose()).sentence()).startsWith("n");
    }
}
