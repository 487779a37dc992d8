package io.github.reactiveraft.test.backup;

import static io.github.reactiveraft.test.backup.Samples.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.Sum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What an erasure does with the changes and the results that a member keeps in memory. */
class ErasedChangesTest {

    private static final String TOPIC = "sums";
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(3);

    private final RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(
            SumWithTopic::new,
            spec -> spec.settings(
                    settings -> settings.sessions(SessionPolicy.defaults().withTimeout(SESSION_TIMEOUT))));
    private final List<Change<Long>> seen = new ArrayList<>();
    private final List<Throwable> errors = new ArrayList<>();

    private static final class SumWithTopic extends Sum {
        @Override
        public String topicOf(Long change) {
            return TOPIC;
        }
    }

    @BeforeEach
    void start() {
        LongStream.range(0, 4).forEach(count -> await(cluster.submit(1L)));
        cluster.awaitConverged().block();
    }

    private RaftNode<Long, String, Long> node() {
        return cluster.node(1).raft().orElseThrow();
    }

    private Flux<Change<Long>> fromStart(boolean hasTopic) {
        return hasTopic ? node().watch(TOPIC, 1) : node().watch(1);
    }

    private void watch(Flux<Change<Long>> changes, Duration pause) {
        changes.concatMap(change -> Mono.delay(pause, cluster.scheduler()).thenReturn(change), 0)
                .subscribe(seen::add, errors::add);
    }

    private Erasure erase() {
        return await(cluster.drive(node().admin().erase(node().id())));
    }

    private void addOneMore() {
        await(cluster.submit(1L));
        cluster.advance(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterWatchGetsNoEarlierChange(boolean hasTopic) {
        assertThat(erase().isComplete()).isTrue();

        watch(fromStart(hasTopic), Duration.ZERO);
        addOneMore();

        assertThat(seen).isEmpty();
        assertThat(errors).singleElement().isInstanceOf(RaftException.Compacted.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void slowWatcherIsWaitedFor(boolean hasTopic) {
        watch(fromStart(hasTopic), Duration.ofSeconds(1));

        erase();
        addOneMore();

        assertThat(seen).map(Change::value).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stalledWatcherIsEndedAndHoldsUpNothing(boolean hasTopic) {
        watch(fromStart(hasTopic), Duration.ofHours(1));

        assertThat(erase().isComplete()).isTrue();

        assertThat(errors).singleElement().isInstanceOf(RaftException.Compacted.class);
    }

    @Test
    void resultsInTheNewSnapshotsAreCountedAlthoughTheirSessionEndsMeanwhile() {
        List<Erasure> done = new ArrayList<>();
        Disposable backup =
                node().admin().takeBackup().concatMap(chunk -> Mono.never(), 0).subscribe();
        cluster.advance(Duration.ofMillis(500));
        node().admin().erase(node().id()).subscribe(done::add);
        cluster.advance(SESSION_TIMEOUT.plusSeconds(1));
        await(cluster.drive(
                cluster.client("operator").admin().erase(cluster.node(2).id())));
        assertThat(done).isEmpty();

        backup.dispose();
        cluster.advance(Duration.ofSeconds(1));

        assertThat(done.get(0).sessionsWithResults()).isPositive();
        assertThat(erase().sessionsWithResults()).isZero();
    }

    @Test
    void watcherThatHasSeenEverythingResumes() {
        WatchPosition last = await(cluster.drive(fromStart(false).elementAt(3))).position();
        erase();

        watch(node().watch(last), Duration.ZERO);
        addOneMore();

        assertThat(seen).map(Change::value).containsExactly(5L);
        assertThat(errors).isEmpty();
    }
}
