package io.github.reactiveraft.core.backup.internal.file;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.internal.backup.BackupEncoder;
import io.github.reactiveraft.core.internal.backup.BackupHeader;
import io.github.reactiveraft.core.replicated.SnapshotHeaderCollector;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a backup file once, a chunk at a time. Nothing of it can be trusted until {@link #read} has returned. */
public final class BackupReader {

    /** Enough for the identity, even if each record has one byte. */
    private static final int PEEK_BYTES = 1024;

    private final MessageDigest digest = BackupEncoder.sha256();
    private final Path file;
    private final DataInputStream in;
    private final BackupHeader header;
    private final @Nullable ClusterIdentity identity;

    /** Reads the header. The caller closes the stream. */
    public BackupReader(Path file, InputStream content) throws IOException {
        this.file = file;
        BufferedInputStream buffered = new BufferedInputStream(content);
        this.in = new DataInputStream(new DigestInputStream(buffered, digest));
        try {
            this.header = BackupHeader.read(in, file);
            this.identity = peekIdentity(buffered);
        } catch (EOFException end) {
            throw BackupHeader.damaged(file, "it is cut off");
        }
    }

    public BackupHeader header() {
        return header;
    }

    /** That of the cluster; null if it had none. */
    public @Nullable ClusterIdentity identity() {
        return identity;
    }

    /** The identity is in the first bytes of the snapshot, so that a client need not know it to save the file. */
    private @Nullable ClusterIdentity peekIdentity(BufferedInputStream content) throws IOException {
        content.mark(PEEK_BYTES);
        ByteBuffer records = ByteBuffer.wrap(content.readNBytes(PEEK_BYTES));
        content.reset();
        SnapshotHeaderCollector start = new SnapshotHeaderCollector();
        while (!start.isFull() && records.remaining() >= Integer.BYTES) {
            int length = Math.min(records.getInt(), records.remaining());
            if (length <= 0) {
                break;
            }
            start.take(records.slice(records.position(), length));
            records.position(records.position() + length);
        }
        try {
            return start.cluster();
        } catch (IllegalArgumentException invalid) {
            throw BackupHeader.damaged(file, "its cluster id is unreadable");
        }
    }

    /** Passes on the chunks of the snapshot, and verifies the whole file, which has so many bytes. */
    public Backup read(long byteCount, Consumer<ByteBuffer> chunks, BackupProgress progress) throws IOException {
        try {
            long doneBytes = 0;
            for (int length = in.readInt(); length != 0; length = in.readInt()) {
                if (length < 0 || length > BackupEncoder.MAX_CHUNK_BYTES) {
                    throw BackupHeader.damaged(file, "a record claims " + Integer.toUnsignedString(length) + " bytes");
                }
                chunks.accept(ByteBuffer.wrap(bytes(length)));
                doneBytes += length;
                progress.advanced(doneBytes, byteCount);
            }
            String checksum = verifiedChecksum();
            progress.advanced(byteCount, byteCount);
            return new Backup(
                    file,
                    header.cluster(),
                    header.group(),
                    header.last().index(),
                    Instant.ofEpochMilli(header.timestamp()),
                    byteCount,
                    checksum);
        } catch (EOFException end) {
            throw BackupHeader.damaged(file, "it is cut off");
        }
    }

    private String verifiedChecksum() throws IOException {
        byte[] computed = digest.digest();
        if (!Arrays.equals(computed, bytes(computed.length))) {
            throw BackupHeader.damaged(file, "its checksum does not match");
        }
        if (in.read() >= 0) {
            throw BackupHeader.damaged(file, "there are bytes behind its end");
        }
        return HexFormat.of().formatHex(computed);
    }

    private byte[] bytes(int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }
}
