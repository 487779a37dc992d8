package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.ForcedRecoveryFile;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentHeader;
import io.github.reactiveraft.core.storage.internal.recovery.RestoredDirectory;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Directories on which a node must not start, and which a restore must not overwrite. */
class StartRefusalsTest {

    private static final FileOwner OWNER = FileOwner.of(GoldenFiles.IDENTITY, 77);
    private static final String SECOND = "segment-0000000002-0000000000000000004.log";

    @TempDir
    Path directory;

    private void assertRefused(LogStorage log, StorageException.Reason reason, String why) {
        assertThatThrownBy(() -> log.open(GoldenFiles.IDENTITY))
                .isInstanceOfSatisfying(
                        StorageException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(reason))
                .hasMessageContaining(why);
    }

    private long lastIndexAfterAStart() {
        LogStorage log = RaftStorage.in(directory).log();
        Recovered found = log.open(GoldenFiles.IDENTITY);
        log.close();
        assertThat(found.isDoubtful()).isFalse();
        return found.lastIndex();
    }

    @ParameterizedTest
    @CsvSource({"1, 2048", "2, 4096"})
    void emptyLogFileThatIsCutOffOrNotTheFirstIsNoInterruptedFirstStart(long number, int size) throws IOException {
        SegmentHeader header = new SegmentHeader(number, 1, 0, 4096, false, OWNER);
        Segment.create(Disk.in(directory), header).close();
        DirectoryBytes.cut(directory.resolve(Segment.name(header)), size);

        assertRefused(
                RaftStorage.in(directory).log(),
                StorageException.Reason.CORRUPT,
                "it is missing, though there are votes or entries");
    }

    @Test
    void twoLogFilesWithOneNumberAreRefused() throws IOException {
        GoldenFiles.write(directory);
        Files.copy(directory.resolve(SECOND), directory.resolve(SECOND.replace("4.log", "5.log")));

        assertThatThrownBy(this::lastIndexAfterAStart)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("segment-0000000002");
    }

    @Test
    void secondOpeningLeavesTheLogOpen() {
        GoldenFiles.write(directory);
        LogStorage log = RaftStorage.in(directory).log();
        log.open(GoldenFiles.IDENTITY);

        assertRefused(log, StorageException.Reason.IN_USE, "");

        assertThat(log.read(6, 1)).isEqualTo(GoldenFiles.LOG.from(6));
        log.close();
    }

    @Test
    void recordOfARecoveryByALaterReleaseIsNotTakenForDamage() throws IOException {
        GoldenFiles.write(directory);
        LostMajority.of(List.of(RaftStorage.in(directory))).unsafeRecover();
        assertThat(lastIndexAfterAStart()).isEqualTo(7);

        DirectoryBytes.setVersion(directory.resolve(ForcedRecoveryFile.NAME), 99);

        assertRefused(RaftStorage.in(directory).log(), StorageException.Reason.VERSION, ForcedRecoveryFile.NAME);
    }

    @Test
    void recoveryIsNotCarriedOutOnALogThatWasDamagedSince() throws IOException {
        GoldenFiles.write(directory);
        LostMajority.of(List.of(RaftStorage.in(directory))).unsafeRecover();

        Files.delete(directory.resolve(SnapshotName.of(GoldenFiles.SNAPSHOT.lastIncluded())));
        DirectoryBytes.flip(directory.resolve(SECOND), 1_000);

        assertRefused(RaftStorage.in(directory).log(), StorageException.Reason.CORRUPT, "repeat the recovery");
    }

    @Test
    void recoveryIsNotCarriedOutOnAnOlderCopyOfTheLog(@TempDir Path chosen) throws IOException {
        GoldenFiles.write(directory);
        GoldenFiles.write(chosen);
        LogStorage longer = RaftStorage.in(chosen).log();
        longer.open(GoldenFiles.IDENTITY);
        longer.write(List.of(new LogWrite(null, 0, EntryBatch.encode(7, 3, 0, List.of(Proposal.noop())))));
        longer.close();
        LostMajority.of(List.of(RaftStorage.in(chosen))).unsafeRecover();

        Files.copy(chosen.resolve(ForcedRecoveryFile.NAME), directory.resolve(ForcedRecoveryFile.NAME));

        assertRefused(RaftStorage.in(directory).log(), StorageException.Reason.CORRUPT, "repeat the recovery");
    }

    @Test
    void sectorThatFailsDuringTheStartIsNotOverwrittenWithZeros() {
        GoldenFiles.write(directory);

        assertThatThrownBy(() -> RaftStorage.on(new FailsAfterTheScan(Disk.in(directory)))
                        .log()
                        .open(GoldenFiles.IDENTITY))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("has become unreadable during the start");

        assertThat(lastIndexAfterAStart()).isEqualTo(6);
    }

    @Test
    void restoreIsRepeatedOnlyOverItsOwnFiles() throws IOException {
        Files.createFile(directory.resolve("restoring"));
        Path foreign = Files.createFile(directory.resolve("notes.txt"));
        Path own = Files.createFile(directory.resolve(SnapshotName.of(new EntryId(1, 1))));

        assertThatThrownBy(this::restore).isInstanceOf(StorageException.class).hasMessageContaining("notes.txt");
        assertThat(List.of(foreign, own)).allMatch(Files::exists);

        Files.delete(foreign);
        restore();
        assertThat(own).doesNotExist();
        assertThat(lastIndexAfterAStart()).isEqualTo(5);
    }

    private void restore() throws IOException {
        RestoredDirectory.create(
                Disk.in(directory),
                OWNER,
                ClusterIdentity.of(ClusterId.of(1, 2)),
                GoldenFiles.SNAPSHOT,
                writer -> writer.write(GoldenFiles.STATE_BYTES.buffer()));
    }

    /** A start syncs the directory once it has read the log. From then on, all but the last sector of a file fail. */
    private static final class FailsAfterTheScan extends ForwardingDisk {

        private boolean isFailing;

        FailsAfterTheScan(Disk disk) {
            super(disk);
        }

        @Override
        public void forceDirectory(String name) throws IOException {
            super.forceDirectory(name);
            isFailing = true;
        }

        @Override
        protected DiskFile around(DiskFile file) {
            return new ForwardingFile(file) {
                @Override
                public int read(long position, ByteBuffer target) throws IOException {
                    if (isFailing && position < size() - 512) {
                        throw new IOException("Input/output error");
                    }
                    return super.read(position, target);
                }
            };
        }
    }
}
