package io.github.reactiveraft.test.backup;

import static io.github.reactiveraft.core.backup.BackupProgress.NONE;
import static io.github.reactiveraft.test.backup.Samples.NOW;
import static io.github.reactiveraft.test.backup.Samples.fails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.file.Restore;
import io.github.reactiveraft.core.protocol.RaftCore;
import io.github.reactiveraft.core.protocol.RaftView;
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

    private void restore(Disk disk) {
        new Restore(backup, NOW, N1, NOW).into(disk, NONE);
    }

    private static Recovered open(Disk disk, RaftSettings settings) {
        LogStorage log = RaftStorage.on(disk).log();
        Recovered found =
                log.open(new StorageIdentity("c", "g", settings.node(), new Membership(settings.members()), 7, 1000));
        log.close();
        return found;
    }

    private static Recovered restored(Backup from, Instant moment, RaftSettings settings) {
        CrashDisk disk = new CrashDisk();
        new Restore(from, moment, settings, NOW).into(disk, NONE);
        return open(disk, settings);
    }

    @Test
    void afterAPowerCutItIsDoneOrCanBeRepeated() {
        CrashDisk whole = new CrashDisk();
        restore(whole);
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
            assertThatThrownBy(() -> new Restore(backup, moment, N1, NOW)).hasMessageContaining("24 hours");
        }
        assertThatThrownBy(() -> new Restore(backup, Instant.EPOCH, N1, Instant.EPOCH))
                .hasMessageContaining("clock");
        fails(Reason.IDENTITY, () -> restored(backup.forCluster("other", "g"), NOW, N1));
        backup("one", "another state");
        fails(Reason.IDENTITY, () -> restore(new CrashDisk()));
    }

    @Test
    void onlyMembersOfTheSameRestoreAreRecognised() throws IOException {
        RaftView n1 = new RaftCore(N1.node(), restored(backup, NOW, N1)).view();
        RaftSettings n2 = settings("n2", "n1", "n2");
        Recovered same = restored(backup, NOW, n2);
        assertThat(n1.recognises(new Sender(n2.node(), same.incarnation()))).isTrue();
        assertThat(same.hardState().term()).isEqualTo(n1.term());
        for (Recovered other : List.of(
                restored(backup("two", "another state"), NOW, n2),
                restored(backup, NOW.plusMillis(1), n2),
                restored(backup, NOW, settings("n2", "n1", "n2", "n3")))) {
            assertThat(n1.recognises(new Sender(n2.node(), other.incarnation())))
                    .isFalse();
            assertThat(Era.of(other.hardState().term())).isNotIn(Era.of(n1.term()), Era.of(3));
        }
    }
}
