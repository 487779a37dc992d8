package io.github.reactiveraft.core.internal.backup;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The start of a backup file; see {@code docs/internals/storage.md}. Its first 16 bytes mean the same in every version,
 * so that a newer file is not taken for a damaged one.
 *
 * @param expectedBytes roughly the length of the file
 * @param last the last entry that the state includes
 * @param timestamp the log time of that entry
 * @param isLocal whether it was taken without a leader, and may lack commands that were acknowledged before
 */
public record BackupHeader(
        long expectedBytes, EntryId last, long timestamp, String cluster, String group, boolean isLocal) {

    /** The position of {@link #expectedBytes} in the file. */
    public static final int EXPECTED_AT = 16;

    /** "FRAFBAK1", as bytes. */
    private static final long MAGIC = 0x4652_4146_4241_4B31L;

    private static final int VERSION = 1;

    /** The same layout. The version is the mark, so that no release that cannot show it takes the file for complete. */
    private static final int LOCAL_VERSION = 2;

    ByteBuffer encode() {
        byte[] clusterName = cluster.getBytes(StandardCharsets.UTF_8);
        byte[] groupName = group.getBytes(StandardCharsets.UTF_8);
        int version = isLocal ? LOCAL_VERSION : VERSION;
        return ByteBuffer.allocate(
                        EXPECTED_AT + 4 * Long.BYTES + 2 * Short.BYTES + clusterName.length + groupName.length)
                .putLong(MAGIC)
                .putInt(version)
                .putInt(checksum(version))
                .putLong(expectedBytes)
                .putLong(last.term())
                .putLong(last.index())
                .putLong(timestamp)
                .putShort((short) clusterName.length)
                .put(clusterName)
                .putShort((short) groupName.length)
                .put(groupName)
                .flip();
    }

    public static BackupHeader read(DataInputStream in, Path file) throws IOException {
        if (in.readLong() != MAGIC) {
            throw new StorageException(
                    StorageException.Reason.IDENTITY,
                    file
                            + " does not begin like a backup: name a file that was saved as one, and unpack it if it is compressed",
                    null);
        }
        int version = in.readInt();
        if (in.readInt() != checksum(version)) {
            throw damaged(file, "its format version is unreadable");
        }
        if (version != VERSION && version != LOCAL_VERSION) {
            throw new StorageException(
                    StorageException.Reason.VERSION,
                    file + " has format version " + Integer.toUnsignedString(version)
                            + ", but this release reads only up to " + LOCAL_VERSION
                            + ": use the release that wrote it, or a newer one",
                    null);
        }
        long expectedBytes = in.readLong();
        long term = in.readLong();
        long index = in.readLong();
        long timestamp = in.readLong();
        if (term < 1 || index < 1 || timestamp < 0) {
            throw damaged(file, "it names no entry of a log");
        }
        return new BackupHeader(
                expectedBytes, new EntryId(term, index), timestamp, text(in), text(in), version == LOCAL_VERSION);
    }

    private static String text(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readUnsignedShort()];
        in.readFully(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static int checksum(int version) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(MAGIC)
                .putInt(version)
                .flip());
        return (int) crc.getValue();
    }

    public static StorageException damaged(Path file, String what) {
        return new StorageException(
                StorageException.Reason.CORRUPT,
                "The backup " + file + " is damaged: " + what + ". Use another copy, or another backup",
                null);
    }
}
