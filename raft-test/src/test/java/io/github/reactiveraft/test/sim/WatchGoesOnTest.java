package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException.ForeignPosition;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.test.Sum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;

/** Each command has three changes here: the sum, ten times that and a hundred times. */
class WatchGoesOnTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private static final class Talkative extends Sum {
        @Override
        public Long apply(Long command, ApplyContext<Long> context) {
            super.apply(command, context);
            context.emit(sum * 10);
            context.emit(sum * 100);
            return sum;
        }
    }

    /** Takes what it asks for. */
    private static final class Slow extends BaseSubscriber<Change<Long>> {

        private final List<Change<Long>> seen = new ArrayList<>();
        private final List<Throwable> ends = new ArrayList<>();

        @Override
        protected void hookOnSubscribe(Subscription subscription) {}

        @Override
        protected void hookOnNext(Change<Long> change) {
            seen.add(change);
        }

        @Override
        protected void hookOnError(Throwable failure) {
            ends.add(failure);
        }

        List<Long> values() {
            return seen.stream().map(Change::value).toList();
        }
    }

    private static SimCluster<Long, String, Long> started(long seed, int watchBytes) {
        SimCluster<Long, String, Long> cluster = SimCluster.of(
                Talkative::new,
                spec -> spec.seed(seed)
                        .settings(settings ->
                                settings.limits(RaftLimits.defaults().withWatchBytes(watchBytes))));
        cluster.startAll();
        cluster.advance(SECOND.multipliedBy(5));
        return cluster;
    }

    private static void add(SimCluster<Long, String, Long> cluster, int count) {
        RaftClient<Long, String, Long> client = cluster.client("adds", TIMEOUT);
        for (int i = 0; i < count; i++) {
            client.submit(1L).subscribe();
            cluster.advance(SECOND);
        }
    }

    private static Slow watch(SimCluster<Long, String, Long> cluster, int node, WatchPosition position) {
        RaftNode<Long, String, Long> watched = cluster.node(node).orElseThrow();
        Slow watcher = new Slow();
        watched.watch(position).subscribe(watcher);
        watcher.request(100);
        cluster.advance(SECOND);
        return watcher;
    }

    @Test
    void clientThatHasSeenAllThatIsGoneGoesOnWhenItsMemberIsLost() {
        SimCluster<Long, String, Long> cluster = started(1, 0);
        Slow watcher = new Slow();
        cluster.client("watches", TIMEOUT, 0).watch(1).subscribe(watcher);
        watcher.request(3);
        add(cluster, 1);

        cluster.crash(0);
        add(cluster, 1);
        cluster.start(0);
        cluster.connect(0);
        cluster.advance(SECOND.multipliedBy(10));
        watcher.request(3);
        cluster.advance(SECOND);

        assertThat(watcher.ends).isEmpty();
        assertThat(watcher.values()).containsExactly(1L, 10L, 100L, 2L, 20L, 200L);
    }

    @Test
    void anyMemberGoesOnAmidTheChangesOfACommand() {
        SimCluster<Long, String, Long> cluster = started(2, 10_000);
        add(cluster, 2);
        List<Change<Long>> all = watch(cluster, 0, WatchPosition.behind(1)).seen;

        assertThat(all).extracting(Change::value).containsExactly(1L, 10L, 100L, 2L, 20L, 200L);
        for (int i = 0; i < all.size(); i++) {
            assertThat(watch(cluster, i % 3, all.get(i).position()).seen).isEqualTo(all.subList(i + 1, all.size()));
        }
    }

    @Test
    void clusterThatWasBootstrappedAgainSaysSo() {
        SimCluster<Long, String, Long> before = started(3, 10_000);
        add(before, 9);
        List<Change<Long>> all = watch(before, 0, WatchPosition.behind(1)).seen;

        SimCluster<Long, String, Long> anew = started(4, 10_000);
        add(anew, 5);

        assertThat(all).hasSize(27);
        for (int i = 0; i < all.size(); i += 5) {
            assertThat(watch(anew, i % 3, all.get(i).position()).ends)
                    .singleElement()
                    .isInstanceOf(ForeignPosition.class);
        }
    }
}
