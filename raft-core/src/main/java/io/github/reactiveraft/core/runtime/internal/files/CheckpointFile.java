package io.github.reactiveraft.core.runtime.internal.files;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.core.internal.backup.BackupEncoder;
import io.github.reactiveraft.core.internal.files.ManifestEntry;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Reads a file of a checkpoint block by block, to describe it or to copy it. */
final class CheckpointFile {

    private final Path path;
    private final long byteCount;
    private final ByteBuffer block;
    private final ByteBuffer checksums;
    private final MessageDigest hash = BackupEncoder.sha256();

    CheckpointFile(Path path) throws IOException {
        this.path = path;
        this.byteCount = Files.size(path);
        this.block = ByteBuffer.allocate(ManifestEntry.blockBytes(byteCount, 0));
        this.checksums = ByteBuffer.allocate(Math.toIntExact(ManifestEntry.blockCount(byteCount) * Integer.BYTES));
    }

    /** Reads the next block. After the last one, it syncs the file and returns its entry. */
    Optional<ManifestEntry> step() throws IOException {
        int number = checksums.position() / Integer.BYTES;
        read(path, number, block.clear().limit(ManifestEntry.blockBytes(byteCount, number)));
        CRC32C crc = new CRC32C();
        crc.update(block.duplicate());
        hash.update(block);
        if (checksums.putInt((int) crc.getValue()).hasRemaining()) {
            return Optional.empty();
        }
        // Windows syncs only files that are open for writing.
        try (FileChannel file =
                FileChannel.open(path, Files.isWritable(path) ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
            file.force(false);
        }
        return Optional.of(new ManifestEntry(
                name(path), byteCount, HexFormat.of().formatHex(hash.digest()), Bytes.copyOf(checksums.flip())));
    }

    static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** Fills the target with a block, and returns it ready to be read. */
    static ByteBuffer read(Path path, int block, ByteBuffer target) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            while (target.hasRemaining()) {
                if (file.read(target, (long) block * ManifestEntry.BLOCK_BYTES + target.position()) < 0) {
                    throw new EOFException(path + " has become shorter, but the files of a checkpoint must not change");
                }
            }
        }
        return target.flip();
    }
}
