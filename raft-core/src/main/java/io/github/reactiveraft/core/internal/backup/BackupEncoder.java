package io.github.reactiveraft.core.internal.backup;

import io.github.reactiveraft.api.model.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Makes the parts of one backup file, in order: the header, a record for each chunk of a snapshot, and the end. */
public final class BackupEncoder {

    public static final int MAX_CHUNK_BYTES = 64 * 1024;

    private final MessageDigest digest = sha256();

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java platform has SHA-256", impossible);
        }
    }

    public Bytes header(BackupHeader header) {
        return digested(header.encode());
    }

    /** The record for a chunk of 1 byte to 64 KiB. */
    public Bytes chunk(Bytes chunk) {
        return digested(ByteBuffer.allocate(Integer.BYTES + chunk.length())
                .putInt(chunk.length())
                .put(chunk.buffer())
                .flip());
    }

    public Bytes end() {
        digest.update(new byte[Integer.BYTES]);
        return Bytes.of(ByteBuffer.allocate(Integer.BYTES + digest.getDigestLength())
                .putInt(0)
                .put(digest.digest())
                .array());
    }

    private Bytes digested(ByteBuffer part) {
        digest.update(part.duplicate());
        return Bytes.copyOf(part);
    }
}
