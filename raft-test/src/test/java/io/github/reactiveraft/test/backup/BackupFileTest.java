package io.github.reactiveraft.test.backup;

import static io.github.reactiveraft.core.backup.BackupProgress.NONE;
import static io.github.reactiveraft.test.backup.Samples.await;
import static io.github.reactiveraft.test.backup.Samples.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.internal.file.BackupSchedule;
import io.github.reactiveraft.core.backup.internal.file.PartialBackup;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.test.disk.CrashDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class BackupFileTest {

    private final byte[] whole = Samples.backup("c", "the state");
    private final Path directory;
    private final Path file;

    BackupFileTest(@TempDir Path directory) {
        this.directory = directory;
        this.file = directory.resolve("one");
    }

    private void isRefused(Reason reason, byte[] content) throws IOException {
        Files.write(file, content);
        fails(reason, () -> Backups.verify(file, NONE));
    }

    @Test
    void savedFileVerifies() {
        List<Long> left = new ArrayList<>();
        Backup saved = await(Backups.save(Samples.source(whole), file, (done, total) -> left.add(total - done)));
        assertThat(file).hasBinaryContent(whole);
        assertThat(saved).isEqualTo(Backups.verify(file, NONE));
        assertThat(saved.index()).isEqualTo(40);
        assertThat(left).hasSize(whole.length + 1).endsWith(0L).containsOnlyOnce(0L);
        fails(Reason.IN_USE, () -> await(Backups.save(Flux.never(), file, NONE)));
    }

    @Test
    void everyCutAndEveryFlippedBitIsFound() throws IOException {
        fails(Reason.IO, () -> Backups.verify(file, NONE));
        for (int at = 0; at < whole.length; at++) {
            isRefused(Reason.CORRUPT, Arrays.copyOf(whole, at));
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] flipped = whole.clone();
                flipped[at] ^= (byte) (1 << bit);
                isRefused(at < Long.BYTES ? Reason.IDENTITY : Reason.CORRUPT, flipped);
            }
        }
        isRefused(Reason.CORRUPT, Arrays.copyOf(whole, whole.length + 1));
    }

    @Test
    void newerFileIsNotTakenForDamaged() throws IOException {
        ByteBuffer.wrap(whole).putInt(8, 3);
        CRC32C crc = new CRC32C();
        crc.update(whole, 0, 12);
        ByteBuffer.wrap(whole).putInt(12, (int) crc.getValue());
        isRefused(Reason.VERSION, whole);
    }

    /** A client of release 0.2 verifies a file while it saves it, and reads version 1 only. */
    @Test
    void fileWithAClusterIdKeepsItsVersion() throws IOException {
        ClusterId id = ClusterId.of(1, 2);
        byte[] withId = Samples.backup(id, 40);

        assertThat(ByteBuffer.wrap(whole).getInt(8)).isEqualTo(1);
        assertThat(ByteBuffer.wrap(withId).getInt(8)).isEqualTo(1);
        assertThat(Backups.clusterIdentity(Backups.verify(Files.write(file, whole), NONE)))
                .isEmpty();
        assertThat(Backups.clusterIdentity(Backups.verify(Files.write(file, withId), NONE)))
                .contains(ClusterIdentity.of(id));
        for (int at = Long.BYTES; at < withId.length; at++) {
            byte[] changed = withId.clone();
            changed[at] ^= 4;
            isRefused(Reason.CORRUPT, changed);
        }
    }

    @Test
    void brokenStreamLeavesNoFile() {
        Flux<ByteBuffer> half = Samples.source(whole).take(60);
        fails(Reason.CORRUPT, () -> await(Backups.save(half, file, NONE)));
        StepVerifier.create(
                        Backups.save(half.concatWith(Mono.error(new RaftException.Unavailable("lost"))), file, NONE))
                .verifyError(RaftException.Unavailable.class);
        assertThat(directory).isEmptyDirectory();
    }

    private boolean save(CrashDisk disk) {
        try (PartialBackup partial = new PartialBackup(disk, "partial", file, NONE)) {
            partial.append(ByteBuffer.wrap(whole));
            partial.finish();
            return true;
        } catch (IOException powerCut) {
            return false;
        }
    }

    @Test
    void powerCutLeavesTheWholeFileOrNone() throws IOException {
        CrashDisk uncut = new CrashDisk();
        uncut.createDirectories("");
        assertThat(save(uncut)).isTrue();
        for (int run = 0; run < 20 * (uncut.operationCount() + 1); run++) {
            CrashDisk disk = new CrashDisk();
            disk.createDirectories("");
            disk.stopAfter(run / 20);
            boolean isSaved = save(disk);
            CrashDisk left = disk.crash(new SplittableRandom(run));
            if (isSaved || left.names("").contains("one")) {
                assertThat(AtomicFile.read(left, "one", 1000)).isEqualTo(ByteBuffer.wrap(whole));
            }
        }
    }

    @Test
    void scheduleKeepsTheNewestAndOutlivesFailures() throws IOException {
        Files.write(directory.resolve("20260228T234000.000Z.backup"), whole);
        Files.write(directory.resolve("20260101T000000.000Z.backup"), Samples.backup("other", "its state"));
        Files.write(directory.resolve("20260102T000000.000Z.backup.17.partial"), whole);
        Files.write(file, whole);
        AtomicLong clock = new AtomicLong(Samples.NOW.toEpochMilli());
        Iterator<Flux<ByteBuffer>> attempts = List.of(
                        Samples.source(whole),
                        Samples.source(whole),
                        Samples.source(whole).take(9),
                        Samples.source(whole),
                        Flux.<ByteBuffer>error(new RaftException.Closed("closed")))
                .iterator();
        List<Throwable> failures = new ArrayList<>();

        StepVerifier.create(new BackupSchedule(directory, Duration.ofHours(1), 2, clock::get)
                        .run(
                                Flux.defer(attempts::next),
                                Flux.empty(),
                                pause -> Mono.just(clock.addAndGet(pause.toMillis())),
                                failures::add))
                .expectNextCount(3)
                .verifyError(RaftException.Closed.class);

        assertThat(failures).singleElement().isInstanceOf(StorageException.class);
        assertThat(Disk.in(directory).list(""))
                .containsExactly(
                        "20260101T000000.000Z.backup",
                        "20260301T014000.000Z.backup",
                        "20260301T034000.000Z.backup",
                        "one");
    }

    @Test
    void newBackupStaysThoughTheClockWasSetBack() throws IOException {
        Path future = Files.write(directory.resolve("29990101T000000.000Z.backup"), whole);
        Backup saved = await(Backups.schedule(Samples.source(whole), directory, Duration.ofDays(1), 1, failure -> {
                    throw new AssertionError(failure);
                })
                .next());
        assertThat(saved.file()).exists();
        assertThat(future).doesNotExist();
    }
}
