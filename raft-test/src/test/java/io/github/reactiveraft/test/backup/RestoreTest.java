package io.github.reactiveraft.test.backup;

import static io.github.reactiveraft.core.backup.BackupProgress.NONE;
import static io.github.reactiveraft.test.backup.Samples.NOW;
import static io.github.reactiveraft.test.backup.Samples.fails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.internal.compat.LegacyRestore;
import io.github.reactiveraft.core.backup.internal.file.BackupRestorer;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Quiet.class)
class RestoreTest {

    private static final String STATE = "a state without any sessions";
    private static final RaftSettings N1 = settings("n1", "n1", "n2");

    private final Path directory;
    private final Backup backup;

    RestoreTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.backup = backup("one", STATE);
    }

    private Backup backup(String name, String state) throws IOException {
        return Backups.verify(Files.write(directory.resolve(name), Samples.backup("c", state)), NONE);
    }

    private static RaftSettings settings(String node, String... members) {
        return RaftSettings.of(spec -> spec.cluster("c").group("g").node(node).members(members));
    }

    private ClusterIdentity restore(Disk disk) {
        return onN1(backup, Members.of("n1", "n2").at("n2", "host:2"), 1).into(disk, NONE);
    }

    private static BackupRestorer onN1(Backup from, Members members, long seed) {
        return BackupRestorer.onOneNode(from, N1.node(), members, NOW, new SplittableRandom(seed));
    }

    private static BackupRestorer onEveryMember(Backup from, Instant moment, RaftSettings settings) {
        Members members = new Members(settings.members(), new TreeSet<>(), new TreeMap<>(), 0);
        return LegacyRestore.onEveryMember(from, settings.node(), members, moment, NOW);
    }

    private static Recovered open(Disk disk, RaftSettings settings) {
        LogStorage log = RaftStorage.on(disk).log();
        Recovered found =
                log.open(new StorageIdentity("c", "g", settings.node(), new Membership(settings.members()), 7, 1000));
        log.close();
        return found;
    }

    private static CrashDisk restored(Backup from, Instant moment, RaftSettings settings) {
        CrashDisk disk = new CrashDisk();
        onEveryMember(from, moment, settings).into(disk, NONE);
        return disk;
    }

    private static ClusterIdentity identity(Disk disk) {
        return RaftStorage.on(disk).clusterIdentity().orElseThrow();
    }

    private static SnapshotMeta snapshot(Disk disk, RaftSettings settings) {
        return Objects.requireNonNull(open(disk, settings).snapshot());
    }

    @Test
    void restoredNodeIsTheOnlyVoterAndTheOthersAreOnTheirWay() {
        CrashDisk disk = new CrashDisk();

        restore(disk);

        Membership first = snapshot(disk, N1).membership();
        assertThat(first).hasToString("[n1], learners [n2] towards [n1, n2]");
        assertThat(first.dataOf(N1.node()))
                .isEqualTo(open(disk, N1).incarnation().drawn());
        assertThat(first.members()).containsEntry(NodeId.of("n2"), new Member("host:2", 0));
    }

    @Test
    void eachRestoreHasAnIdOfItsOwnThatNamesTheParent() throws IOException {
        ClusterId parent = ClusterId.of(1, 2);
        Backup withId = Backups.verify(Files.write(directory.resolve("id"), Samples.backup(parent, 40)), NONE);
        CrashDisk disk = new CrashDisk();

        ClusterIdentity first = onN1(withId, Members.of("n1"), 1).into(disk, NONE);
        ClusterIdentity second = onN1(withId, Members.of("n1"), 2).into(new CrashDisk(), NONE);

        assertThat(identity(disk)).isEqualTo(first).isEqualTo(ClusterIdentity.restored(first.id(), parent));
        assertThat(first.id()).isNotIn(parent, second.id());
        assertThat(restore(new CrashDisk()).parent()).isEmpty();
    }

    @Test
    void afterAPowerCutItIsDoneOrCanBeRepeated() {
        CrashDisk whole = new CrashDisk();
        ClusterIdentity identity = restore(whole);
        long operationCount = whole.operationCount();
        SnapshotMeta expected = Objects.requireNonNull(open(whole, N1).snapshot());
        for (int run = 0; run < 4 * (operationCount + 1); run++) {
            CrashDisk disk = new CrashDisk();
            disk.stopAfter(run / 4);
            boolean isCut = run / 4 < operationCount;
            if (isCut) {
                fails(Reason.IO, () -> restore(disk));
            } else {
                restore(disk);
            }
            CrashDisk left = disk.crash(new SplittableRandom(run));
            boolean isMarked = left.names("").contains("restoring");
            if (isMarked) {
                fails(Reason.CORRUPT, () -> open(left, N1));
                fails(Reason.CORRUPT, () -> RaftStorage.on(left).inspect());
            }
            if (isCut && (isMarked || List.of("lock").containsAll(left.names("")))) {
                restore(left);
            }
            assertThat(RaftStorage.on(left).inspect().verdict()).isEqualTo(StorageVerdict.CLEAN);
            assertThat(open(left, N1).snapshot()).isEqualTo(expected);
            assertThat(identity(left)).isEqualTo(identity);
        }
    }

    @Test
    void nothingIsOverwritten() {
        CrashDisk disk = new CrashDisk();
        restore(disk);
        fails(Reason.IN_USE, () -> restore(disk));
        fails(Reason.IN_USE, () -> restore(Disk.in(directory)));
        assertThat(directory.resolve("lock")).doesNotExist();
    }

    @Test
    void mistakesAreRefused() throws IOException {
        for (Instant moment : List.of(NOW.plusSeconds(61), NOW.minus(Duration.ofHours(25)))) {
            assertThatThrownBy(() -> onEveryMember(backup, moment, N1)).hasMessageContaining("24 hours");
        }
        assertThatThrownBy(() -> BackupRestorer.onOneNode(
                        backup, N1.node(), Members.of("n1"), Instant.EPOCH, new SplittableRandom(1)))
                .hasMessageContaining("clock");
        assertThatThrownBy(() -> onN1(backup, Members.of("n2"), 1)).hasMessageContaining("not among the voters");
        assertThatThrownBy(() -> onN1(backup.forCluster("no name", "g"), Members.of("n1"), 1))
                .isInstanceOf(IllegalArgumentException.class);
        fails(
                Reason.IDENTITY,
                () -> Backups.restore(backup.forCluster("other", "g"), NOW, N1, directory.resolve("data"), NONE));
        backup("one", "another state");
        fails(Reason.IDENTITY, () -> restore(new CrashDisk()));
    }

    @Test
    void membersThatAreRestoredApartAgreeOnlyWithTheSameFileMomentAndMembers() throws IOException {
        RaftSettings n2 = settings("n2", "n1", "n2");
        CrashDisk first = restored(backup, NOW, N1);
        CrashDisk same = restored(backup, NOW, n2);
        SnapshotMeta expected = snapshot(first, N1);

        assertThat(identity(same)).isEqualTo(identity(first));
        assertThat(snapshot(same, n2)).isEqualTo(expected);
        assertThat(expected.membership().dataOf(n2.node()))
                .isNotZero()
                .isEqualTo(open(same, n2).incarnation().drawn());
        for (CrashDisk other : List.of(
                restored(backup("two", "another state"), NOW, n2),
                restored(backup, NOW.plusMillis(1), n2),
                restored(backup, NOW, settings("n2", "n1", "n2", "n3")))) {
            assertThat(identity(other)).isNotEqualTo(identity(first));
            assertThat(Era.of(open(other, n2).hardState().term()))
                    .isNotIn(Era.of(expected.lastIncluded().term()), Era.of(3));
        }
    }
}
