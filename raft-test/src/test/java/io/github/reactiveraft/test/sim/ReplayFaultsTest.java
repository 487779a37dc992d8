package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.rocksdb.RocksDbStore;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.Quiet;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of a replay among crashes and differences. It finds a changed handler, and nothing else. */
@ExtendWith(Quiet.class)
@Tag("slow")
class ReplayFaultsTest {

    private static final Duration SOON = Duration.ofSeconds(5);
    private static final Duration SILENCE = Duration.ofSeconds(20);

    private final SortedMap<NodeId, Throwable> stopped = new TreeMap<>();

    private static Sum addingMore(long more) {
        return new Sum() {
            @Override
            public Long apply(Long delta, ApplyContext<Long> context) {
                return super.apply(delta + more, context);
            }
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void killedMemberChecksItsReplayUpToItsLastDigest(int size) {
        SimCluster<Long, String, Long> cluster = cluster(size, 1, SnapshotPolicy.never(), 10_000);
        cluster.startAll();
        submit(cluster, 3);
        cluster.advance(SILENCE);

        restart(cluster, 0, () -> addingMore(1));

        assertThat(stopped.values()).singleElement().asString().contains("the replay of its log");
        stopped.clear();
        restart(cluster, 0, Sum::new);
        assertThat(stopped).isEmpty();
    }

    @Test
    void leaderAddsNoCommandToALogThatItHasNotReplayed() {
        SimCluster<Long, String, Long> cluster = cluster(1, 1, SnapshotPolicy.never(), 10_000);
        cluster.startAll();
        submit(cluster, 1);
        for (int i = 0; i < 1_900; i++) {
            cluster.submit(0, 1L);
        }
        cluster.advance(SILENCE);
        long lastIndex = cluster.status(0).orElseThrow().lastIndex();
        cluster.install(0, () -> addingMore(1));
        cluster.start(0);
        cluster.runUntil(() -> cluster.isLeader(0), SOON);

        cluster.submit(0, 1L);
        cluster.advance(SOON);

        assertThat(stopped).hasSize(1);
        restart(cluster, 0, Sum::new);
        // Each of the two starts has begun a term with an empty entry.
        assertThat(cluster.status(0).orElseThrow().lastIndex()).isEqualTo(lastIndex + 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    @SuppressWarnings("unchecked") // Members exchange only bytes.
    void serviceThatIsDeployedOverARecordMachineStopsAndTheOthersGoOn(int node) {
        RecordMachine records = RecordMachine.of(Long.class, 0L).build();
        var cluster = SimCluster.of(records::machine, ClusterSpec::replicasMayDiffer);
        cluster.onNodeFailure((failed, isStart, cause) -> stopped.put(failed, cause));
        cluster.startAll();
        cluster.advance(SOON);
        StateMachine<?, ?, ?> service = Service.named("shop").build().machine();

        cluster.install(node, () -> (StateMachine<Command<?>, Query<?>, ServiceMessage>) service);
        cluster.start(node);
        cluster.connect(node);
        cluster.advance(SOON);

        assertThat(stopped.values()).singleElement().asString().contains("written by a RecordMachine");
        stopped.clear();
        cluster.install(node, records::machine);
        cluster.start(node);
        cluster.connect(node);
        cluster.advance(SILENCE);
        assertThat(stopped).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @SuppressWarnings("unchecked") // Members exchange only bytes.
    void serviceOnRocksDbRefusesTheLogOfARecordMachine(int size) {
        RecordMachine records = RecordMachine.of(Long.class, 0L).build();
        var cluster = SimCluster.of(records::machine, spec -> spec.nodes(size).replicasMayDiffer());
        cluster.onNodeFailure((failed, isStart, cause) -> stopped.put(failed, cause));
        cluster.startAll();
        cluster.advance(SOON);
        StateMachine<?, ?, ?> service =
                RocksDbStore.defaults().onDisk(Service.named("shop").build().machine());

        cluster.install(0, () -> (StateMachine<Command<?>, Query<?>, ServiceMessage>) service);
        cluster.start(0);
        cluster.connect(0);
        cluster.advance(SOON);

        assertThat(stopped.values()).singleElement().asString().contains("written by a RecordMachine");
        stopped.clear();
        cluster.install(0, records::machine);
        cluster.start(0);
        cluster.connect(0);
        cluster.advance(SILENCE);
        assertThat(stopped).isEmpty();
    }

    @Test
    void idleMemberWritesNothing() {
        SimCluster<Long, String, Long> cluster = cluster(1, 1, SnapshotPolicy.never(), 10_000);
        cluster.startAll();
        submit(cluster, 3);
        cluster.advance(SILENCE);
        List<Long> writes = new ArrayList<>();
        cluster.disk(0).disk().onWrite(writes::add);

        cluster.advance(Duration.ofMinutes(5));

        assertThat(writes).isEmpty();
    }

    @Test
    void memberThatHasDivergedRebuildsItsStateWithTheFix() throws IOException {
        SimCluster<Long, String, Long> cluster = cluster(3, 1, SnapshotPolicy.never(), 10_000);
        cluster.install(2, () -> addingMore(1));
        cluster.startAll();
        submit(cluster, 3);
        cluster.advance(SILENCE);
        assertThat(stopped).containsOnlyKeys(cluster.id(2));
        stopped.clear();

        cluster.crash(2);
        cluster.disk(2).disk().delete("diverged");
        List.of(2, 1, 0).forEach(node -> restart(cluster, node, Sum::new));

        cluster.advance(SILENCE);
        assertThat(stopped).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void fixAfterADivergenceMayChangeTheStateOfTheMajority(int astray) throws IOException {
        SimCluster<Long, String, Long> cluster = cluster(3, 1, SnapshotPolicy.never(), 4);
        List.of(0, 1, 2).forEach(node -> cluster.install(node, () -> addingMore(node == astray ? 1 : 2)));
        cluster.startAll();
        cluster.advance(SOON);
        for (int i = 0; i < 4; i++) {
            cluster.submit(0, 1L);
        }
        cluster.advance(SILENCE);
        assertThat(stopped).containsOnlyKeys(cluster.id(astray));
        stopped.clear();

        List.of(0, 1, 2).forEach(cluster::crash);
        cluster.disk(astray).disk().delete("diverged");
        List.of(0, 1, 2).forEach(node -> restart(cluster, node, Sum::new));

        assertThat(stopped).isEmpty();
    }

    @Test
    void membersThatAllDifferStartWithTheFix() {
        SimCluster<Long, String, Long> cluster = cluster(3, 1, SnapshotPolicy.never(), 10_000);
        List.of(0, 1, 2).forEach(node -> cluster.install(node, () -> addingMore(node + 1)));
        cluster.startAll();
        submit(cluster, 3);
        cluster.advance(SILENCE);

        List.of(0, 1, 2).forEach(cluster::crash);
        List.of(0, 1, 2).forEach(node -> restart(cluster, node, Sum::new));

        cluster.advance(SILENCE);
        assertThat(stopped).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void crashesAndSnapshotsRaiseNoAlarmAndDoNotHideALaterChange(long seed) {
        SimCluster<Long, String, Long> cluster =
                cluster(seed % 2 == 0 ? 1 : 3, seed, new SnapshotPolicy(17, Long.MAX_VALUE, 2), 3);
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 40; round++) {
            cluster.startAll();
            for (int count = random.nextInt(12); count > 0; count--) {
                cluster.submit(random.nextInt(cluster.size()), 1L);
                cluster.advance(Duration.ofNanos(random.nextLong(1L << random.nextInt(18, 30))));
            }
            cluster.powerCut(random.nextInt(cluster.size()));
        }
        cluster.startAll();
        submit(cluster, 1);
        assertThat(stopped).isEmpty();

        cluster.node(0).orElseThrow().admin().takeSnapshot().subscribe();
        cluster.advance(SOON);
        submit(cluster, 2);
        cluster.advance(SILENCE);
        restart(cluster, 0, () -> addingMore(1));

        assertThat(stopped.values()).singleElement().asString().contains("the replay of its log");
    }

    private SimCluster<Long, String, Long> cluster(
            int size, long seed, SnapshotPolicy snapshots, int digestEntryCount) {
        SimCluster<Long, String, Long> cluster = SimCluster.of(
                Sum::new,
                spec -> spec.nodes(size)
                        .seed(seed)
                        .replicasMayDiffer()
                        .snapshots(snapshots)
                        .disks(StorageSettings.defaults().withSegmentBytes(4096))
                        .settings(settings -> settings.digests(digestEntryCount)));
        cluster.onNodeFailure((node, isStart, cause) -> stopped.put(node, cause));
        return cluster;
    }

    private static void submit(SimCluster<Long, String, Long> cluster, int count) {
        cluster.advance(SOON);
        for (int i = 0; i < count; i++) {
            SimSubmission<Long> submission = cluster.submit(0, 1L);
            assertThat(cluster.runUntil(() -> submission.result().isPresent(), SOON))
                    .isTrue();
        }
    }

    private static void restart(
            SimCluster<Long, String, Long> cluster, int node, Supplier<StateMachine<Long, String, Long>> release) {
        cluster.install(node, release);
        cluster.start(node);
        cluster.connect(node);
        cluster.advance(SOON);
    }
}
