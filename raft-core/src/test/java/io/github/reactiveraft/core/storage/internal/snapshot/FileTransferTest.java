package io.github.reactiveraft.core.storage.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotReceiver;
import io.github.reactiveraft.core.internal.backup.BackupEncoder;
import io.github.reactiveraft.core.internal.files.FileManifest;
import io.github.reactiveraft.core.internal.files.FileSnapshotReader;
import io.github.reactiveraft.core.internal.files.FileSnapshotWriter;
import io.github.reactiveraft.core.internal.files.ManifestEntry;
import io.github.reactiveraft.core.runtime.StorageFailures;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.memory.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTransferTest {

    private static final int MIB = 1 << 20;
    private static final FileOwner OWNER = new FileOwner("shop", "main", "n1", 1);

    private final MemoryDisk senderDisk = new MemoryDisk();
    private final MemoryDisk disk = new MemoryDisk();
    private final SnapshotFiles sender = open(senderDisk);
    private SnapshotFiles receiver = open(disk);

    FileTransferTest() throws IOException {}

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 4096, MIB})
    void filesArriveInChunksOfAnyLength(int chunkBytes) throws IOException {
        SnapshotReader image =
                take(1, content(1, 0), content(2, 300_000), content(2, 300_000), content(3, 5), content(1, 0));

        send(image, chunkBytes, Long.MAX_VALUE);

        assertArrived(image);
    }

    @Test
    void aLaterSnapshotSendsOnlyNewContentWhateverItsName() throws IOException {
        SnapshotReader first = take(1, content(1, MIB), content(2, MIB));
        send(first, 4096, Long.MAX_VALUE);
        assertArrived(first);
        SnapshotReader second = take(2, content(2, MIB), content(3, MIB), content(1, MIB));

        assertThat(send(second, 4096, Long.MAX_VALUE)).isBetween((long) MIB, MIB + 8192L);
        assertArrived(second);
    }

    @Test
    void aTransferResumesWithinAFileAfterARestartAndDistrustsWhatWasNotSynced() throws IOException {
        byte[] large = content(2, 10 * MIB);
        send(take(1, content(1, MIB), large), 65_536, 10L * MIB);
        flip(disk, ContentFiles.partialName(entry("f", large)), 8 * MIB + 5);
        receiver.close();
        receiver = open(disk);
        SnapshotReader later = take(2, content(1, MIB), large);

        assertThat(send(later, 65_536, Long.MAX_VALUE)).isEqualTo(2L * MIB + 65_536);
        assertArrived(later);
    }

    @Test
    void aDamagedFileIsRefusedAndThoseBeforeItAreKept() throws IOException {
        SnapshotReader image = take(1, content(1, MIB), content(2, 1_000));
        String name = ContentFiles.name(entry("f", content(2, 1_000)));
        flip(senderDisk, name, 999);

        assertThatThrownBy(() -> send(image, 4096, Long.MAX_VALUE))
                .hasMessageContaining("f1 of a snapshot has a wrong checksum");

        flip(senderDisk, name, 999);
        assertThat(send(image, 4096, Long.MAX_VALUE)).isEqualTo(4096 + 1_000);
        assertArrived(image);
    }

    @Test
    void noBitOfAnImageCanChangeUnnoticed() throws IOException {
        SnapshotReader image = take(1, content(1, 20), content(2, 20));
        for (int at = 0; at < image.byteCount(); at++) {
            byte[] bytes = new byte[(int) image.byteCount()];
            image.image(0, MIB).copyTo(bytes, 0);
            bytes[at] ^= (byte) (1 << (at % 8));
            SnapshotReceiver target = open(new MemoryDisk()).receive(image.meta(), bytes.length);

            assertThatThrownBy(() -> {
                        target.write(Bytes.of(bytes));
                        target.finish();
                    })
                    .matches(StorageFailures::isDamage);
        }
    }

    @Test
    void aNodeThatCannotRestoreFilesRefusesThemBeforeItAdoptsThem() throws IOException {
        receiver = new SnapshotFiles(disk, new BackgroundWork(disk), OWNER, new TreeMap<>(), () -> {});
        SnapshotReader image = take(1, content(1, 20));

        assertThatThrownBy(() -> send(image, MIB, Long.MAX_VALUE)).hasMessageContaining("add raft-rocksdb");
        assertThat(disk.list("")).isEmpty();
        assertThatThrownBy(image::next).hasMessageContaining("consists of files");
    }

    @Test
    void contentGoesWithTheLastSnapshotOrReaderThatNeedsIt() throws IOException {
        SnapshotReader oldest = take(1, content(0, 9), content(1, 9));
        for (int index = 2; index <= 4; index++) {
            take(index, content(0, 9), content(index, 9)).close();
        }
        assertThat(senderDisk.list(""))
                .filteredOn(name -> name.startsWith("content-"))
                .hasSize(4);

        oldest.close();

        assertThat(senderDisk.list(""))
                .filteredOn(name -> name.startsWith("content-"))
                .hasSize(3);
        assertThat(FoundSnapshots.in(senderDisk, senderDisk.list(""), OWNER).sound())
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "../state", "a/b", "a\\b", "c:a", "ä"})
    void aNameCannotLeaveItsDirectory(String name) {
        assertThatThrownBy(() -> entry(name, new byte[1])).isInstanceOf(IllegalArgumentException.class);
    }

    private static SnapshotFiles open(MemoryDisk on) throws IOException {
        SnapshotFiles files = new SnapshotFiles(
                on,
                new BackgroundWork(on),
                OWNER,
                FoundSnapshots.in(on, on.list(""), OWNER).sound(),
                () -> {});
        files.acceptFiles();
        files.retire();
        return files;
    }

    private SnapshotReader take(long index, byte[]... contents) throws IOException {
        SnapshotMeta meta =
                new SnapshotMeta(new EntryId(1, index), 0, new Membership(new TreeSet<>(List.of(NodeId.of("n1")))));
        List<ManifestEntry> files = IntStream.range(0, contents.length)
                .mapToObj(n -> entry("f" + n, contents[n]))
                .toList();
        FileSnapshotWriter writer = sender.create(meta, new FileManifest(files));
        for (int n = 0; n < contents.length; n++) {
            writer.append(files.get(n), ByteBuffer.wrap(contents[n]));
        }
        writer.write(ByteBuffer.wrap(content(index, 30)));
        writer.finish();
        sender.adopt(meta);
        sender.retire();
        return sender.open(meta.lastIncluded()).orElseThrow();
    }

    /** Returns how many bytes were sent. */
    private long send(SnapshotReader image, int chunkBytes, long upTo) {
        SnapshotReceiver target = receiver.receive(image.meta(), image.byteCount());
        long sent = 0;
        while (target.offset() < Math.min(upTo, image.byteCount())) {
            Bytes chunk = image.image(target.offset(), chunkBytes);
            sent += chunk.length();
            target.write(chunk);
        }
        return sent;
    }

    private void assertArrived(SnapshotReader image) throws IOException {
        receiver.receive(image.meta(), image.byteCount()).finish();
        receiver.adopt(image.meta());
        FileSnapshotReader copy = (FileSnapshotReader)
                open(disk).open(image.meta().lastIncluded()).orElseThrow();
        assertThat(copy.image(0, Integer.MAX_VALUE)).isEqualTo(image.image(0, Integer.MAX_VALUE));
        assertThat(copy.nextOfSessions())
                .isEqualTo(Bytes.of(content(image.meta().index(), 30)));
    }

    private static byte[] content(long seed, int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    private static ManifestEntry entry(String name, byte[] content) {
        ByteBuffer checksums = ByteBuffer.allocate((int) ManifestEntry.blockCount(content.length) * Integer.BYTES);
        for (int block = 0; checksums.hasRemaining(); block++) {
            CRC32C crc = new CRC32C();
            crc.update(content, block * ManifestEntry.BLOCK_BYTES, ManifestEntry.blockBytes(content.length, block));
            checksums.putInt((int) crc.getValue());
        }
        return new ManifestEntry(
                name,
                content.length,
                HexFormat.of().formatHex(BackupEncoder.sha256().digest(content)),
                Bytes.copyOf(checksums.flip()));
    }

    private static void flip(MemoryDisk on, String name, int position) throws IOException {
        try (DiskFile file = on.open(name, false)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            file.read(position, one);
            file.write(position, one.put(0, (byte) ~one.get(0)).flip());
        }
    }
}
