package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.model.StrandedRun;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.ErasableLog;
import io.github.reactiveraft.core.internal.files.FileSnapshotStorage;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.log.SegmentSizes;
import io.github.reactiveraft.core.storage.internal.recovery.FileLogStorage;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to the files of a log while it is open, and after that. */
class OpenDirectoryTest {

    private static final String FIRST = "segment-0000000001-0000000000000000001.log";

    @TempDir
    Path directory;

    private FileLogStorage log;

    @BeforeEach
    void write() {
        GoldenFiles.write(directory);
        log = new FileLogStorage(new SystemDisk(directory, Runnable::run), SegmentSizes.of(4096, false));
    }

    @AfterEach
    void close() {
        log.close();
    }

    private void adoptSnapshot(EntryId last, boolean isReset) {
        SnapshotMeta meta = new SnapshotMeta(last, 0, GoldenFiles.IDENTITY.founders());
        SnapshotWriter writer = log.snapshots().create(meta);
        writer.write(GoldenFiles.STATE_BYTES.buffer());
        writer.finish();
        log.write(List.of(new LogWrite(null, new SnapshotAdoption(meta, last, isReset), 0, EntryBatch.empty())));
    }

    @Test
    void entriesBehindDamageAreReadOnlyWithinTheirRunAndUntilASnapshotReplacesThem() throws IOException {
        Files.delete(directory.resolve(SnapshotName.of(GoldenFiles.SNAPSHOT.lastIncluded())));
        DirectoryBytes.flip(directory.resolve(FIRST), 1_000);
        StrandedRun run = log.open(GoldenFiles.IDENTITY).stranded().get(0);

        assertThat(log.readStranded(run, 6, 1)).isEqualTo(GoldenFiles.LOG.from(6));
        assertThat(List.of(
                        log.readStranded(run, run.before().index(), 1),
                        log.readStranded(run, 7, 1),
                        log.readStranded(new StrandedRun(new EntryId(1, 1), run.last()), 6, 1),
                        log.readStranded(new StrandedRun(run.before(), new EntryId(4, 6)), 6, 1)))
                .allMatch(EntryBatch::isEmpty);

        adoptSnapshot(new EntryId(3, 9), true);
        assertThat(log.readStranded(run, 6, 1).isEmpty()).isTrue();
    }

    @Test
    void erasureDeletesDamagedFilesAndNamesTheLogFilesThatAreLeft() throws IOException {
        log.open(GoldenFiles.IDENTITY);
        Path damaged = Files.createFile(directory.resolve(SnapshotName.of(new EntryId(1, 1)) + ".damaged"));
        ErasableLog.Steps erasure = log.erasure().orElseThrow();

        assertThat(erasure.tryMoveOn()).contains(7L);
        assertThat(erasure.sweep(5).passing())
                .anyMatch(text -> text.contains("segment-0000000002"))
                .noneMatch(text -> text.contains("segment-0000000003"));
        assertThat(damaged).doesNotExist();

        adoptSnapshot(new EntryId(3, 6), false);
        log.write(List.of(new LogWrite(null, 0, EntryBatch.encode(7, 3, 0, List.of(Proposal.noop())))));
        adoptSnapshot(new EntryId(3, 7), false);
        assertThat(erasure.sweep(6).passing()).isEmpty();
        assertThat(directory.toFile().list((parent, name) -> name.startsWith("segment")))
                .containsExactly("segment-0000000003-0000000000000000007.log");
    }

    @Test
    void erasurePreparesALargeLogFileInSeveralSteps() {
        log = new FileLogStorage(
                new SystemDisk(directory.resolve("large"), Runnable::run), SegmentSizes.of(1 << 20, false));
        log.open(GoldenFiles.IDENTITY);
        log.write(List.of(new LogWrite(GoldenFiles.STATE, 0, GoldenFiles.LOG)));
        ErasableLog.Steps erasure = log.erasure().orElseThrow();

        assertThat(erasure.tryMoveOn()).isEmpty();
        assertThat(Stream.generate(erasure::tryMoveOn)
                        .limit(10)
                        .flatMap(Optional::stream)
                        .findFirst())
                .contains(7L);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "It has no keys of files, and does not replace an open file")
    void replacedLockFileIsNoticed() throws IOException {
        log.open(GoldenFiles.IDENTITY);
        log.requireFiles();

        Files.delete(directory.resolve(FileLogStorage.LOCK));
        Files.createFile(directory.resolve(FileLogStorage.LOCK));

        assertThatThrownBy(log::requireFiles)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("was deleted, moved or replaced");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "It does not move a directory with open files")
    void writeThatFindsTheDirectoryMovedSaysSo(@TempDir Path elsewhere) throws IOException {
        log.open(GoldenFiles.IDENTITY);
        Files.move(directory, elsewhere.resolve("moved"));

        assertThatThrownBy(log::markDiverged)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("was deleted, moved or replaced");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "It does not let a locked file be read")
    void housekeepingLeavesALogAloneThatIsClosedOrHasFailed(boolean hasFailed) throws IOException {
        log.open(GoldenFiles.IDENTITY);
        if (hasFailed) {
            List<LogWrite> withAGap =
                    List.of(new LogWrite(null, 0, EntryBatch.encode(9, 3, 0, List.of(Proposal.noop()))));
            assertThatThrownBy(() -> log.write(withAGap)).isInstanceOf(RuntimeException.class);
        } else {
            log.close();
        }
        Files.delete(directory.resolve(IdentityFile.NAME));
        DirectoryBytes before = DirectoryBytes.of(directory);

        log.recordLastSync();
        log.releaseBuffers();
        log.requireFiles();
        ((FileSnapshotStorage) log.snapshots()).checkAtNextStart();

        assertThat(DirectoryBytes.of(directory)).isEqualTo(before);
        assertThatThrownBy(() -> log.read(6, 1)).isInstanceOf(StorageException.class);
    }
}
