package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import reactor.test.StepVerifier;

/** The blocking state machine of one member hangs for good. */
class StalledStateMachineTest {

    private static final Duration FOR_GOOD = Duration.ofDays(1);
    private static final Duration A_WHILE = Duration.ofSeconds(25);

    @Seeds(2)
    void leaderGivesWayAlsoIfTheMajorityNeedsItsVote(RaftClusters clusters) {
        var cluster = serving(clusters);
        var former = cluster.leader();
        var successor = cluster.followers().get(0);
        cluster.crash(cluster.followers().get(1));

        cluster.stallStateMachine(former, FOR_GOOD);
        CompletableFuture<Long> read = former.raft().orElseThrow().read("").toFuture();
        CompletableFuture<Long> command = former.raft().orElseThrow().submit(0L).toFuture();
        cluster.advance(A_WHILE);

        assertThat(List.of(read, command)).allMatch(CompletableFuture::isDone);
        assertThat(cluster.leader()).isSameAs(successor);
        StepVerifier.create(successor.submit(1L)).expectNext(2L).verifyComplete();
    }

    @Seeds(1)
    void leaderStaysIfAllAreAsSlow(RaftClusters clusters) {
        var cluster = serving(clusters);
        var leader = cluster.leader();

        cluster.nodes().forEach(node -> cluster.stallStateMachine(node, A_WHILE));

        StepVerifier.create(leader.submit(1L)).expectNext(2L).verifyComplete();
        assertThat(cluster.leader()).isSameAs(leader);
    }

    @Seeds(1)
    void memberWhoseReadsHangIsNotReady(RaftClusters clusters) {
        var cluster = serving(clusters);
        var follower = cluster.followers().get(0);

        cluster.stallStateMachine(follower, FOR_GOOD);
        follower.raft().orElseThrow().read("").onErrorComplete().subscribe();
        cluster.advance(A_WHILE);

        assertThat(follower.raft().orElseThrow().health().isReady()).isFalse();
    }

    @Seeds(2)
    void leaderGivesWayAlsoIfOnlyReadsCome(RaftClusters clusters) {
        var cluster = serving(clusters);
        var former = cluster.leader();
        cluster.stallStateMachine(former, FOR_GOOD);

        CompletableFuture<Long> read = former.raft().orElseThrow().read("").toFuture();
        cluster.advance(A_WHILE);

        assertThat(read).isCompletedWithValue(1L);
        assertThat(cluster.leader()).isNotSameAs(former);
    }

    @Seeds(1)
    void localReadWaitsForItsOwnStateMachine(RaftClusters clusters) {
        var cluster = serving(clusters);
        var follower = cluster.followers().get(0);
        cluster.stallStateMachine(follower, A_WHILE);

        CompletableFuture<Long> read = follower.raft()
                .orElseThrow()
                .read("", ReadMode.local(ReadToken.start()))
                .toFuture();
        StepVerifier.create(cluster.leader().submit(0L)).expectNext(1L).verifyComplete();
        cluster.advance(A_WHILE.multipliedBy(2));

        assertThat(read).isCompletedWithValue(1L);
    }

    private static RaftCluster<Long, String, Long> serving(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(BlockingSum::new);
        StepVerifier.create(cluster.submit(1L).then(cluster.awaitConverged())).verifyComplete();
        return cluster;
    }

    private static final class BlockingSum extends ForwardingStateMachine<Long, String, Long>
            implements BlockingStateMachine<Long, String, Long> {

        BlockingSum() {
            super(new Sum());
        }

        /** Each start has a new sum. */
        @Override
        public void clear() {}
    }
}
