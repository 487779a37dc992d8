package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.test.Sum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

/** A client in another process watches a member that it still reaches, while that member gets no more entries. */
class CutOffWatchTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TWO_ELECTION_TIMEOUTS =
            RaftTiming.defaults().electionTimeoutMax().multipliedBy(2);

    private final List<Long> seen = new ArrayList<>();
    private final List<Throwable> ends = new ArrayList<>();

    private static SimCluster<Long, String, Long> started(long seed) {
        SimCluster<Long, String, Long> cluster = SimCluster.of(Sum::new, spec -> spec.seed(seed));
        cluster.startAll();
        cluster.advance(Duration.ofSeconds(5));
        return cluster;
    }

    private static int member(SimCluster<Long, String, Long> cluster, boolean isLeader) {
        return IntStream.range(0, 3)
                .filter(node -> cluster.isLeader(node) == isLeader)
                .findFirst()
                .orElseThrow();
    }

    private void watch(SimCluster<Long, String, Long> cluster, Flux<Change<Long>> changes) {
        changes.map(Change::value).subscribe(seen::add, ends::add);
        cluster.advance(Duration.ofSeconds(1));
    }

    private static int watcherCount(SimCluster<Long, String, Long> cluster, int node) {
        return cluster.node(node)
                .orElseThrow()
                .measure(new NodeMetrics.Listener() {})
                .orElseThrow()
                .watcherCount();
    }

    private static void add(SimCluster<Long, String, Long> cluster, int node) {
        cluster.node(node).orElseThrow().submit(1L).subscribe();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void watchEndsWithinTwoElectionTimeouts(long seed) {
        SimCluster<Long, String, Long> cluster = started(seed);
        int watched = member(cluster, seed % 2 == 0);
        watch(cluster, cluster.client("watches", TIMEOUT, watched).watch());

        cluster.disconnect(watched);
        cluster.advance(TWO_ELECTION_TIMEOUTS);

        assertThat(ends).singleElement().isInstanceOf(RaftException.Unavailable.class);
        assertThat(ends.get(0)).hasMessageContaining("has no leader");
        assertThat(watcherCount(cluster, watched)).isZero();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void watchInTheProcessOfTheMemberEndsOnlyIfAskedTo(long seed) {
        SimCluster<Long, String, Long> cluster = started(seed);
        int watched = member(cluster, seed % 2 == 0);
        RaftNode<Long, String, Long> node = cluster.node(watched).orElseThrow();
        watch(cluster, node.watch());
        watch(cluster, node.watch().transform(node::failWhenStale));

        cluster.disconnect(watched);
        cluster.advance(TWO_ELECTION_TIMEOUTS);

        assertThat(ends).singleElement().isInstanceOf(RaftException.Unavailable.class);
        assertThat(watcherCount(cluster, watched)).isOne();
    }

    @ParameterizedTest(name = "member {0}")
    @ValueSource(ints = {0, 1, 2})
    void watchFromAnIndexMovesToAnotherMember(int cutOff) {
        SimCluster<Long, String, Long> cluster = started(1);
        add(cluster, cutOff);
        watch(cluster, cluster.client("watches", TIMEOUT).watch(1));

        cluster.disconnect(cutOff);
        cluster.advance(TWO_ELECTION_TIMEOUTS);
        add(cluster, (cutOff + 1) % 3);
        cluster.advance(Duration.ofMillis(500));

        assertThat(seen).containsExactly(1L, 2L);
        assertThat(ends).isEmpty();
    }

    @ParameterizedTest(name = "stalled disk: {0}")
    @ValueSource(booleans = {false, true})
    void watchOfATopicEndsIfTheClientReachesNoOtherMember(boolean isDiskStalled) {
        SimCluster<Long, String, Long> cluster = started(1);
        int watched = member(cluster, false);
        watch(cluster, cluster.client("watches", TIMEOUT, watched).watch("quiet", 1));

        if (isDiskStalled) {
            cluster.stallFiles(watched, true);
        } else {
            cluster.disconnect(watched);
        }
        add(cluster, member(cluster, true));
        cluster.advance(TIMEOUT.multipliedBy(2));
        assertThat(ends).singleElement().isInstanceOf(RaftException.Unavailable.class);

        cluster.stallFiles(watched, false);
        cluster.connect(watched);
        cluster.advance(TIMEOUT);
        watch(cluster, cluster.client("later", TIMEOUT, watched).watch(1));
        assertThat(seen).containsExactly(1L);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void watchOfAFollowerOutlastsAnElection(long seed) {
        SimCluster<Long, String, Long> cluster = started(seed);
        int watched = member(cluster, false);
        watch(cluster, cluster.client("watches", TIMEOUT, watched).watch());

        cluster.crash(member(cluster, true));
        add(cluster, watched);
        cluster.advance(TIMEOUT);

        assertThat(seen).containsExactly(1L);
        assertThat(ends).isEmpty();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void watchWaitsForTheFirstLeaderAfterAStart(long seed) {
        SimCluster<Long, String, Long> cluster = started(seed);
        IntStream.range(0, 3).forEach(cluster::kill);
        cluster.boot(0);
        cluster.advance(Duration.ofSeconds(1));
        watch(cluster, cluster.client("watches", TIMEOUT, 0).watch());

        cluster.advance(TWO_ELECTION_TIMEOUTS);
        cluster.boot(1);
        add(cluster, 0);
        cluster.advance(TIMEOUT);

        assertThat(seen).containsExactly(1L);
        assertThat(ends).isEmpty();
    }
}
