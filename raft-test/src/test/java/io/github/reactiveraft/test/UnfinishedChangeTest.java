package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.UnfinishedChange;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** A failed change of the members or the groups is definitely not done only if it cannot have reached the log. */
class UnfinishedChangeTest {

    private final RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(Sum::new, spec -> spec.newcomers(2));

    @Test
    void changeWhoseEndTheCallerCannotSeeIsNotCalledUndone() {
        cluster.submit(1L).block();
        var former = cluster.leader();
        cluster.blockConnections(cluster.node(4), former);
        cluster.blockConnections(cluster.node(5), former);

        StepVerifier.create(former.members(Members.of("n4", "n5")).then())
                .verifyErrorMatches(failure -> isUnavailable(failure, false));

        assertThat(cluster.node(4).members().block()).hasToString("[n4, n5]");
    }

    @Test
    void clientKnowsThatAChangeIsUndoneOnlyIfItWasNeverSent() {
        cluster.submit(1L).block();
        Flux<MemberStep> change = cluster.client("c1").admin().changeMembers(Members.of("n1", "n4", "n5"));

        StepVerifier.create(change)
                .expectNextCount(1)
                .then(() -> cluster.nodes().forEach(cluster::crash))
                .thenConsumeWhile(step -> true)
                .verifyErrorMatches(failure -> isUnavailable(failure, false));
        StepVerifier.create(change).verifyErrorMatches(failure -> isUnavailable(failure, true));
    }

    @Test
    void reasonOfTheLastFailureIsKeptAndDoesNotUndoTheChange() {
        Throwable last = FailureReason.OTHER_CLUSTER_ID.attachTo(new RaftException.Unavailable("n5 waits to join"));

        Throwable marked = UnfinishedChange.mark(last);

        assertThat(marked).matches(failure -> isUnavailable(failure, false));
        assertThat(FailureReason.of(marked)).isEqualTo(FailureReason.OTHER_CLUSTER_ID);
        assertThat(UnfinishedChange.mark(marked)).isSameAs(marked);
    }

    @Test
    void repeatedRequestIsNotRefusedOnceTheLogHasIt() {
        cluster.submit(1L).block();
        var former = cluster.leader();
        var others = cluster.followers().subList(0, 2);
        Members wanted = Members.of("n4", "n5");
        CompletableFuture<Void> change = beginUntilLogged(adminOf(others.get(0)), wanted, others.get(0));
        cluster.crash(former);
        cluster.crash(cluster.node(5));
        advanceUntil(() -> others.stream().anyMatch(ClusterNode::isLeader));

        // Until the new leader has committed an entry, n5 is only in the target of its membership.
        CompletableFuture<Void> repeated =
                adminOf(cluster.leader()).changeMembers(wanted).then().toFuture();
        cluster.advance(Duration.ofSeconds(40));
        cluster.restart(cluster.node(5));
        cluster.advance(Duration.ofSeconds(10));

        assertThat(cluster.node(4).members().block()).hasToString("[n4, n5]");
        assertThat(change).isCompleted();
        assertThat(repeated).isCompleted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changeThatAnotherHasFollowedIsNotCalledUndone(boolean isRemote) {
        cluster.submit(1L).block();
        var leader = cluster.leader();
        var follower = cluster.followers().get(0);
        RaftAdmin remote = cluster.backgroundClient("c1").admin();
        RaftAdmin admin = isRemote ? remote : adminOf(follower);
        CompletableFuture<Void> change = beginUntilLogged(admin, Members.of("n1", "n2", "n3", "n4"), leader);
        cluster.advance(Duration.ofMillis(20));

        cluster.pause(follower);
        cluster.nodes().forEach(node -> cluster.blockConnections("c1", node));
        addAnotherLearner(leader);
        cluster.heal();
        cluster.resume(follower);
        cluster.advance(Duration.ofSeconds(20));

        assertThat(failureOf(change))
                .isInstanceOf(isRemote ? RaftException.Rejected.class : RaftException.Unavailable.class)
                .returns(false, RaftException::isDefinitelyNotDone);
    }

    @Test
    void nodeThatRepeatsItsRequestDoesNotTakeItsOwnChangeForAStaleRead() {
        cluster.submit(1L).block();
        var leader = cluster.leader();
        var follower = cluster.followers().get(0);
        Members read = Objects.requireNonNull(leader.members().block());
        CompletableFuture<Void> change = beginUntilLogged(adminOf(follower), read.with("n4"), leader);

        cluster.isolate(follower);
        addAnotherLearner(leader);
        cluster.heal();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(failureOf(change).isDefinitelyNotDone()).isFalse();
        StepVerifier.create(follower.members(read.with("n4")))
                .verifyErrorMatches(
                        failure -> failure instanceof RaftException.Rejected stale && stale.isDefinitelyNotDone());
    }

    @Test
    void refusalOfANodesRepeatedRequestDoesNotUndoTheFirst() {
        cluster.submit(1L).block();
        var leader = cluster.leader();
        var follower = cluster.followers().get(0);
        CompletableFuture<Void> change =
                beginUntilLogged(adminOf(follower), Members.of("n1", "n2", "n3", "n4"), leader);

        cluster.isolate(follower);
        cluster.advance(Duration.ofSeconds(2));
        assertThat(leader.members().block()).hasToString("[n1, n2, n3, n4]");
        leader.members(Members.of("n1", "n2", "n3")).blockLast();
        cluster.crash(cluster.node(4));
        cluster.heal();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(failureOf(change))
                .isInstanceOf(RaftException.Rejected.class)
                .returns(false, RaftException::isDefinitelyNotDone);
    }

    @Test
    void crashOfTheNodeThatWasAskedDoesNotUndoTheChange() {
        cluster.submit(1L).block();
        var follower = cluster.followers().get(0);

        StepVerifier.create(follower.members(Members.of("n1", "n2", "n3", "n4")), 1)
                .expectNextCount(1)
                .then(() -> cluster.crash(follower))
                .thenRequest(Long.MAX_VALUE)
                .thenConsumeWhile(step -> true)
                .verifyErrorMatches(failure -> isUnavailable(failure, false));
        assertThat(cluster.leader().members().block()).asString().contains("n4");
    }

    @Test
    void drainThatIsCancelledIsNotCalledUndone() {
        HostCluster hosts = HostCluster.simulated(Map.of("sum", group -> new Sum()), spec -> spec.seed(1));
        hosts.createGroup(GroupSpec.of("a", "sum").withReplicas(2)).block();
        HostAdmin admin = hosts.backgroundClient().admin();
        Placement placement = Objects.requireNonNull(hosts.awaitBalance().block());
        Set<NodeId> used = Objects.requireNonNull(placement.groups().get("a")).hosts();
        NodeId drained = used.iterator().next();
        placement.hosts().keySet().stream()
                .filter(host -> !used.contains(host))
                .forEach(host -> hosts.crash(host.value()));
        hosts.advance(Duration.ofSeconds(5));

        // The only host that could take the replica is down, so the drain waits.
        CompletableFuture<Void> drain = admin.drainHost(drained).then().toFuture();
        hosts.advance(Duration.ofSeconds(2));
        hosts.drive(admin.cancelDrain(drained)).block();
        hosts.advance(Duration.ofSeconds(2));

        assertThat(failureOf(drain))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessage("The drain of " + drained + " was cancelled")
                .returns(false, RaftException::isDefinitelyNotDone);
    }

    @Test
    void hostCallThatHasSentNothingIsUndone() {
        HostCluster hosts = HostCluster.simulated(Map.of("sum", group -> new Sum()), spec -> spec.seed(1));
        hosts.createGroup(GroupSpec.of("a", "sum")).block();
        HostAdmin admin = hosts.backgroundClient().admin();
        hosts.crash("h2");
        hosts.crash("h3");
        hosts.advance(Duration.ofSeconds(5));

        StepVerifier.create(hosts.drive(admin.createGroup(GroupSpec.of("b", "sum"))))
                .verifyErrorMatches(failure -> isUnavailable(failure, true));
        StepVerifier.create(hosts.drive(admin.awaitBalance().then()))
                .verifyErrorMatches(failure -> isUnavailable(failure, true));
    }

    private CompletableFuture<Void> beginUntilLogged(RaftAdmin admin, Members wanted, ClusterNode<?, ?, ?> node) {
        long before = node.status().orElseThrow().lastIndex();
        CompletableFuture<Void> change = admin.changeMembers(wanted).then().toFuture();
        advanceUntil(() -> node.status().orElseThrow().lastIndex() > before);
        return change;
    }

    private void advanceUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            cluster.advance(Duration.ofNanos(10_000));
        }
    }

    private static RaftAdmin adminOf(ClusterNode<?, ?, ?> node) {
        return node.raft().orElseThrow().admin();
    }

    private void addAnotherLearner(ClusterNode<Long, String, Long> leader) {
        cluster.advance(Duration.ofSeconds(2));
        Members now = Objects.requireNonNull(leader.members().block());
        assertThat(now).hasToString("[n1, n2, n3, n4]");
        leader.members(now.withLearner("n5")).blockLast();
    }

    private static RaftException failureOf(CompletableFuture<Void> change) {
        assertThat(change).isCompletedExceptionally();
        return (RaftException) change.handle((done, failure) -> failure).join();
    }

    private static boolean isUnavailable(Throwable failure, boolean isUndone) {
        return failure instanceof RaftException.Unavailable known && known.isDefinitelyNotDone() == isUndone;
    }
}
