package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import io.github.reactiveraft.test.FileSum;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulated clusters of a state machine with files. */
class FileMachineTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<FileSum> made = new ArrayList<>();
    private final Path temporary;

    FileMachineTest(@TempDir Path temporary) {
        this.temporary = temporary;
    }

    private SimCluster<Long, String, Long> started(Supplier<FileSum> machines) {
        SimCluster<Long, String, Long> cluster = SimCluster.of(
                () -> {
                    FileSum machine = machines.get();
                    made.add(machine);
                    return machine;
                },
                spec -> spec.disks(StorageSettings.defaults().withSegmentBytes(4_096))
                        .snapshots(new SnapshotPolicy(4, Long.MAX_VALUE, 0))
                        .temporaryDirectory(temporary));
        cluster.startAll();
        cluster.advance(SECOND.multipliedBy(3));
        return cluster;
    }

    private static void addTwelveWithoutTheLastMember(SimCluster<Long, String, Long> cluster) {
        cluster.powerCut(2);
        cluster.advance(SECOND.multipliedBy(3));
        add(cluster, 0, 12, () -> {});
        cluster.boot(2);
        cluster.advance(SECOND.multipliedBy(3));
    }

    @Test
    void memberCatchesUpFromFilesAndClosingLeavesNothing() {
        try (SimCluster<Long, String, Long> cluster = started(FileSum::new)) {
            addTwelveWithoutTheLastMember(cluster);
            cluster.compareReplicas();

            assertThat(cluster.simulation().failure()).isEmpty();
            assertThat(cluster.disk(2).disk().names("")).anyMatch(name -> name.endsWith(".data"));
            assertThat(made)
                    .filteredOn(FileSum::isOpen)
                    .map(machine -> machine.query(""))
                    .containsExactly(12L, 12L, 12L);
        }

        assertThat(made).noneMatch(FileSum::isOpen);
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void memberWithoutRoomForASnapshotSaysSoAndDoesNotKeepTheLeadersLog() {
        try (SimCluster<Long, String, Long> cluster = started(FileSum::new)) {
            int leader = IntStream.range(0, 3)
                    .filter(n -> cluster.node(n).orElseThrow().status().role() == Role.LEADER)
                    .findFirst()
                    .orElseThrow();
            int full = (leader + 1) % 3;
            cluster.kill(full);
            add(cluster, leader, 12, () -> {});
            cluster.boot(full);
            cluster.runUntil(() -> cluster.node(full).isPresent(), SECOND);

            // Enough room to begin each attempt, but not for its files.
            add(cluster, leader, 60, () -> cluster.disk(full).disk().fullAfter(2));

            long oldest = cluster.disk(leader).disk().names("").stream()
                    .flatMap(name -> SnapshotName.id(name).stream())
                    .mapToLong(EntryId::index)
                    .min()
                    .orElseThrow();
            assertThat(oldest).isGreaterThan(40);
            assertThat(cluster.node(full).orElseThrow().diagnosis().cause()).isEqualTo(Diagnosis.Cause.DISK_FULL);
        }
    }

    @Test
    void memberWithoutAnyRoomDoesNotKeepTheLeadersLog() {
        try (SimCluster<Long, String, Long> cluster = started(FileSum::new)) {
            int leader =
                    IntStream.range(0, 3).filter(cluster::isLeader).findFirst().orElseThrow();
            int full = (leader + 1) % 3;
            cluster.disconnect(full);
            add(cluster, leader, 12, () -> {});
            cluster.disk(full).disk().full(true);
            cluster.connect(full);

            add(cluster, leader, 120, () -> {});

            assertThat(cluster.disk(leader).disk().names("").stream()
                            .flatMap(name -> SnapshotName.id(name).stream())
                            .map(EntryId::index))
                    .allMatch(index -> index > 80);
        }
    }

    private static void add(SimCluster<Long, String, Long> cluster, int through, int count, Runnable beforeEach) {
        for (int i = 0; i < count; i++) {
            beforeEach.run();
            cluster.submit(through, 1L);
            cluster.advance(SECOND);
        }
    }

    @Test
    void killClosesTheViewAndThenTheStoreAndDeletesItsDirectory() {
        List<String> calls = new ArrayList<>();
        Supplier<FileSum> machines = () -> new FileSum() {
            @Override
            public Optional<QueryView<String, Long>> openView() {
                calls.add("open view");
                return Optional.of(new QueryView<>() {
                    @Override
                    public Long query(String query) {
                        return 0L;
                    }

                    @Override
                    public void close() {
                        calls.add("close view");
                    }
                });
            }

            @Override
            public void close() {
                calls.add("close store");
            }
        };
        try (SimCluster<Long, String, Long> cluster = started(machines)) {
            cluster.node(0).orElseThrow().read("").subscribe();
            cluster.runUntil(() -> !calls.isEmpty(), SECOND);

            cluster.kill(0);

            assertThat(calls).containsExactly("open view", "close view", "close store");
            assertThat(made.get(0).file().getParent()).doesNotExist();
        }
    }

    @Test
    void incompleteCheckpointIsDiagnosed() {
        assertFails("checkpoint() leaves out a part of the state", () -> new FileSum() {
            @Override
            public void checkpoint(Path directory) {}
        });
    }

    @Test
    void checkpointThatThrowsFailsTheRun() {
        assertFails("failed in its checkpoint", () -> new FileSum() {
            @Override
            public void checkpoint(Path directory) throws IOException {
                throw new IOException("broken");
            }
        });
    }

    private void assertFails(String message, Supplier<FileSum> machines) {
        try (SimCluster<Long, String, Long> cluster = started(machines)) {
            assertThatThrownBy(() -> addTwelveWithoutTheLastMember(cluster)).hasMessageContaining(message);
        }
        assertThat(made).noneMatch(FileSum::isOpen);
        assertThat(temporary).isEmptyDirectory();
    }
}
