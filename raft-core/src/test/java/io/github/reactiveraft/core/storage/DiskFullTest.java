package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.api.spi.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No room on the real file system, or what looks like it. */
class DiskFullTest {

    private static final int SEGMENT_BYTES = 4096;

    @TempDir
    Path directory;

    private LogStorage open(Disk disk) {
        LogStorage storage =
                RaftStorage.on(disk).with(new StorageSettings(SEGMENT_BYTES)).log();
        storage.open(GoldenFiles.IDENTITY);
        return storage;
    }

    @Test
    void writeWithoutRoomChangesNothingAndIsRepeatedWhenThereIsSome() {
        QuotaDisk disk = new QuotaDisk(new SystemDisk(directory));
        LogStorage storage = open(disk);
        storage.write(List.of(append(1, 1, 100)));
        // A file of the usual length for the first, longer ones for each of the others.
        List<LogWrite> writes =
                List.of(append(2, 2, 1_500), new LogWrite(null, 3, EntryBatch.empty()), append(3, 5, 2_000));
        long room = SEGMENT_BYTES;

        disk.leave(room);
        requireFull(() -> storage.write(writes));
        assertThat(disk.left()).as("given back").isEqualTo(room);
        assertThat(storage.read(1, 100_000).lastIndex()).isEqualTo(1);
        disk.leave(10 * SEGMENT_BYTES);
        storage.write(writes);
        storage.close();

        assertThat(disk.left()).isLessThan(8 * SEGMENT_BYTES);
        LogStorage again = open(new SystemDisk(directory));
        assertThat(again.read(1, 100_000).count()).isPositive();
        assertThat(again.read(7, 100_000).lastIndex()).isEqualTo(7);
        again.close();
    }

    @Test
    void entryLongerThanAFileNeedsRoomForItsOwn() {
        QuotaDisk disk = new QuotaDisk(new SystemDisk(directory));
        LogStorage storage =
                RaftStorage.on(disk).with(new StorageSettings(SEGMENT_BYTES)).log();
        storage.open(identity(20_000));

        disk.leave(20_000);
        requireFull(() -> storage.write(List.of(append(1, 1, 20_000))));
        disk.leave(21_000);
        storage.write(List.of(append(1, 1, 20_000)));
        storage.close();

        assertThat(disk.left()).isBetween(0L, 1_000L);
    }

    @Test
    void snapshotWithoutRoomIsGivenUpAndTheLogGoesOn() {
        QuotaDisk disk = new QuotaDisk(new SystemDisk(directory));
        LogStorage storage = open(disk);
        storage.write(List.of(append(1, 3, 100)));
        SnapshotMeta meta = new SnapshotMeta(new EntryId(1, 2), 0, GoldenFiles.IDENTITY.founders());
        SnapshotWriter writer = storage.snapshots().create(meta);

        disk.leave(100_000);
        requireFull(() -> writer.write(ByteBuffer.allocate(1 << 20)));

        assertThat(disk.left()).as("given back").isGreaterThan(100_000);
        storage.write(List.of(append(4, 10, 1_000)));
        assertThat(storage.read(13, 1).lastIndex()).isEqualTo(13);
        storage.close();
    }

    @Test
    void filesThatWaitToBeUsedAgainMakeRoomForASnapshot() {
        QuotaDisk disk = new QuotaDisk(new SystemDisk(directory)) {
            @Override
            public Executor background() {
                return Runnable::run;
            }
        };
        LogStorage storage = open(disk);
        for (long index = 1; index <= 30; index++) {
            storage.write(List.of(append(index, 1, 1_000)));
        }
        take(storage, 20);
        take(storage, 25);
        assertThat(directory.toFile().list())
                .filteredOn(name -> name.endsWith(".log.tmp"))
                .hasSize(2);

        disk.leave(0);
        requireFull(() -> take(storage, 28));
        assertThat(disk.left()).isEqualTo(2 * SEGMENT_BYTES);
        take(storage, 28);

        storage.close();
    }

    private static void take(LogStorage storage, long index) {
        SnapshotMeta meta = new SnapshotMeta(new EntryId(1, index), 0, GoldenFiles.IDENTITY.founders());
        SnapshotWriter writer = storage.snapshots().create(meta);
        writer.finish();
        storage.write(List.of(
                new LogWrite(null, new SnapshotAdoption(meta, meta.lastIncluded(), false), 0, EntryBatch.empty())));
    }

    @Test
    void fullDeviceIsRecognised() throws IOException {
        assumeTrue(Files.isWritable(Path.of("/dev/full")), "only Linux has such a device");

        try (DiskFile file = new SystemDisk(Path.of("/dev")).open("full", false)) {
            assertThatThrownBy(() -> file.write(0, ByteBuffer.allocate(10))).isInstanceOf(DiskFullException.class);
        }
    }

    @Test
    void whatCannotBeOpenedNowIsToldFromWhatIsNotThere() {
        FileSystemException passing = new FileSystemException("f", null, "Zu viele offene Dateien");
        FileSystemException lasting = new AccessDeniedException("f");

        assertThatThrownBy(() -> DiskFullDetector.opened(() -> {
                    throw passing;
                }))
                .isInstanceOf(DiskFullException.class)
                .hasMessageContaining("Zu viele offene Dateien");
        assertThatThrownBy(() -> DiskFullDetector.opened(() -> {
                    throw lasting;
                }))
                .isSameAs(lasting);
    }

    @Test
    void fileThatCannotGrowButBeWrittenHasNoRoomInWhateverLanguage() throws IOException {
        Path path = Files.write(directory.resolve("file"), new byte[] {7});
        IOException failure = new IOException("Auf dem Gerät ist kein Speicherplatz mehr verfügbar");

        FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try (file) {
            assertThat(DiskFullDetector.notGrown(failure, file, 1, directory))
                    .isInstanceOf(DiskFullException.class)
                    .hasMessage(failure.getMessage());
        }

        assertThat(path).hasBinaryContent(new byte[] {7});
        assertThat(DiskFullDetector.notGrown(failure, file, 1, directory))
                .as("of a file that cannot be written at all")
                .isSameAs(failure);
    }

    private static StorageIdentity identity(int entryBytes) {
        StorageIdentity golden = GoldenFiles.IDENTITY;
        return new StorageIdentity(
                golden.cluster(),
                golden.group(),
                golden.node(),
                golden.founders(),
                golden.newIncarnation(),
                entryBytes);
    }

    private static LogWrite append(long from, int count, int payloadBytes) {
        Proposal command = Proposal.command(Bytes.of(new byte[payloadBytes]));
        return new LogWrite(null, 0, EntryBatch.encode(from, 1, 0, Collections.nCopies(count, command)));
    }

    private static void requireFull(ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        StorageException.class, e -> assertThat(e.reason()).isEqualTo(Reason.FULL))
                .hasMessageContaining("Free some space, or raise the quota");
    }
}
