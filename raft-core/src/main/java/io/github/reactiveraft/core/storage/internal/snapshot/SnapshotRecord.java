package io.github.reactiveraft.core.storage.internal.snapshot;

import io.github.reactiveraft.core.storage.internal.file.ChecksummedBlock;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * The records that follow the header of an image without gaps, little-endian:
 *
 * <pre>
 *  0 length u32, up to 64 KiB   4 crc32c u32 of the length, the position in the file, header's checksum and payload
 *  8 payload
 * </pre>
 *
 * <p>The last record has length 0, but still a payload: the total length of all payloads before it (i64), and their
 * CRC-32C (u32). Nothing follows it.
 */
public final class SnapshotRecord {

    public static final int MAX_PAYLOAD_BYTES = 64 * 1024;

    /** The length of a record without its payload. */
    public static final int OVERHEAD = 8;

    /** The length of the last record's payload. */
    public static final int END_PAYLOAD_BYTES = 12;

    /** The length of the last record. */
    static final int END_BYTES = OVERHEAD + END_PAYLOAD_BYTES;

    private SnapshotRecord() {}

    /** A buffer for the longest record, with room for the header before the payload. */
    public static ByteBuffer buffer() {
        return clear(ByteBuffer.allocate(OVERHEAD + MAX_PAYLOAD_BYTES).order(ByteOrder.LITTLE_ENDIAN));
    }

    static ByteBuffer clear(ByteBuffer buffer) {
        return buffer.clear().position(OVERHEAD);
    }

    /** Writes the header before a payload. The buffer is then ready to be written to a file. */
    public static ByteBuffer finish(ByteBuffer buffer, long position, ByteBuffer header) {
        return finish(buffer, buffer.position() - OVERHEAD, position, header);
    }

    public static ByteBuffer end(long payloadBytes, long checksum, long position, ByteBuffer header) {
        ByteBuffer buffer = ByteBuffer.allocate(END_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        clear(buffer).putLong(payloadBytes).putInt((int) checksum);
        return finish(buffer, 0, position, header);
    }

    /**
     * Whether the checksum matches. The record must fill the buffer from its first byte to its limit.
     *
     * @param position of the record in the file
     * @param header of the image
     */
    static boolean isSound(ByteBuffer buffer, long position, ByteBuffer header) {
        return buffer.getInt(4) == checksum(buffer, position, header);
    }

    private static ByteBuffer finish(ByteBuffer buffer, int length, long position, ByteBuffer header) {
        buffer.flip();
        buffer.putInt(0, length);
        buffer.putInt(4, checksum(buffer, position, header));
        return buffer;
    }

    private static int checksum(ByteBuffer buffer, long position, ByteBuffer header) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(0, 4));
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            crc.update((int) (position >>> shift));
        }
        crc.update(ChecksummedBlock.checksum(header));
        crc.update(buffer.slice(OVERHEAD, buffer.limit() - OVERHEAD));
        return (int) crc.getValue();
    }
}
