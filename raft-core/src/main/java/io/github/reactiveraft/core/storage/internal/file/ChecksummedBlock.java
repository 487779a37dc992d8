package io.github.reactiveraft.core.storage.internal.file;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The format of everything on disk except log frames and snapshot records; little-endian:
 *
 * <pre>
 *  0 magic i64   8 format version u32   12 crc32c u32 of bytes 0 to 11
 * 16 body length u32   20 crc32c u32 of the body length and the body   24 body
 * </pre>
 *
 * The first 16 bytes are the same in every format version, so that a file of a newer release is not taken for a damaged
 * one.
 */
public final class ChecksummedBlock {

    private static final int FIRST_VERSION = 1;
    public static final int OVERHEAD = 24;

    private static final int MAX_TEXT_BYTES = 1024;

    private ChecksummedBlock() {}

    /** Returns a buffer for the body, with room for the block's header before it. */
    public static ByteBuffer start(int maxBodyBytes) {
        return ByteBuffer.allocate(OVERHEAD + maxBodyBytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .position(OVERHEAD);
    }

    /** Writes the header before a body of format version 1. The buffer is then ready to be written to a file. */
    public static ByteBuffer finish(ByteBuffer buffer, long magic) {
        return finish(buffer, magic, FIRST_VERSION);
    }

    /** Writes the header before a body of this format version. */
    public static ByteBuffer finish(ByteBuffer buffer, long magic, int version) {
        buffer.flip();
        buffer.putLong(0, magic).putInt(8, version);
        buffer.putInt(12, headerChecksum(buffer));
        buffer.putInt(16, buffer.limit() - OVERHEAD);
        buffer.putInt(20, bodyChecksum(buffer, buffer.limit() - OVERHEAD));
        return buffer;
    }

    /**
     * Checks a block of format version 1 at the start of a buffer, and returns its body.
     *
     * @param offset the buffer's position in the file
     * @throws io.github.reactiveraft.api.spi.StorageException if the block is damaged or has another version
     */
    public static ByteBuffer body(ByteBuffer buffer, long magic, String path, long offset) {
        return body(buffer, magic, path, offset, FIRST_VERSION);
    }

    /**
     * The same for a kind of block that has several versions; {@link #version} tells which one it is.
     *
     * @param newest the newest version that the caller reads
     */
    public static ByteBuffer body(ByteBuffer buffer, long magic, String path, long offset, int newest) {
        buffer.order(ByteOrder.LITTLE_ENDIAN);
        if (buffer.limit() < OVERHEAD) {
            throw StorageErrors.corrupt(
                    path, offset, "only " + buffer.limit() + " bytes are left for a header of " + OVERHEAD);
        }
        if (buffer.getInt(12) != headerChecksum(buffer) || buffer.getLong(0) != magic) {
            throw StorageErrors.corrupt(path, offset, "its header is damaged, or that of another kind of file");
        }
        int version = version(buffer);
        if (version < FIRST_VERSION || version > newest) {
            throw StorageErrors.version(path, version, newest);
        }
        int length = buffer.getInt(16);
        if (length < 0 || length > buffer.limit() - OVERHEAD) {
            throw StorageErrors.corrupt(
                    path,
                    offset + 16,
                    "it claims " + Integer.toUnsignedString(length) + " bytes, but " + (buffer.limit() - OVERHEAD)
                            + " bytes are left");
        }
        if (buffer.getInt(20) != bodyChecksum(buffer, length)) {
            throw StorageErrors.corrupt(path, offset + OVERHEAD, "the checksum does not match");
        }
        return buffer.slice(OVERHEAD, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The format version of a block that was checked. */
    public static int version(ByteBuffer block) {
        return block.getInt(8);
    }

    /** The checksum of a finished block's length and body. */
    public static ByteBuffer checksum(ByteBuffer block) {
        return block.slice(20, 4);
    }

    public static void putText(ByteBuffer buffer, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_TEXT_BYTES) {
            throw new IllegalArgumentException(
                    "A name takes at most " + MAX_TEXT_BYTES + " bytes, but one has " + bytes.length);
        }
        buffer.putShort((short) bytes.length).put(bytes);
    }

    /**
     * Reads a name. Checks its length before it allocates memory, because anybody can write a correct checksum. Accepts
     * only what {@link #putText} writes.
     *
     * @throws IllegalArgumentException if there is no valid name
     */
    public static String text(ByteBuffer buffer) {
        int length = Short.toUnsignedInt(buffer.getShort());
        if (length > Math.min(MAX_TEXT_BYTES, buffer.remaining())) {
            throw new IllegalArgumentException(
                    "A name of " + length + " bytes where " + buffer.remaining() + " are left");
        }
        ByteBuffer bytes = buffer.slice(buffer.position(), length);
        buffer.position(buffer.position() + length);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("A name is not valid UTF-8", e);
        }
    }

    /**
     * Checks that a body was read to its end. So an accepted block is exactly as long as when it is written again, and
     * callers can compute where its successor starts.
     *
     * @throws IllegalArgumentException if bytes are left
     */
    public static void requireEnd(ByteBuffer body) {
        if (body.hasRemaining()) {
            throw new IllegalArgumentException(body.remaining() + " bytes too many");
        }
    }

    private static int headerChecksum(ByteBuffer buffer) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(0, 12));
        return (int) crc.getValue();
    }

    private static int bodyChecksum(ByteBuffer buffer, int length) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(16, 4));
        crc.update(buffer.slice(OVERHEAD, length));
        return (int) crc.getValue();
    }
}
