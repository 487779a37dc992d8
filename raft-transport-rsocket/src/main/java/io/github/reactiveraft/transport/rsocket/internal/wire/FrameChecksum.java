package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Detects damaged frames. The checksum covers the header: the whole frame except the checksum itself and the entries at
 * the end. Those have checksums of their own, so a megabyte of them is not read twice. Both lengths are in the header,
 * so a frame that was cut, extended or divided elsewhere is detected too.
 */
final class FrameChecksum {

    private static final int AFTER_CHECKSUM = WireFormat.CHECKSUM_AT + Integer.BYTES;

    private FrameChecksum() {}

    /**
     * Writes the lengths and the checksum of an otherwise complete frame.
     *
     * @param frame starts at 0, and has no other owner yet
     * @param entriesLength bytes of entries at its end
     */
    static ByteBuf seal(ByteBuf frame, int entriesLength) {
        int length = frame.writerIndex();
        frame.setIntLE(WireFormat.LENGTH_AT, length).setIntLE(WireFormat.ENTRIES_LENGTH_AT, entriesLength);
        frame.setIntLE(WireFormat.CHECKSUM_AT, of(frame, 0, length - entriesLength));
        return frame;
    }

    /** Computes the checksum of a header, and ignores the bytes where the checksum is stored. */
    static int of(ByteBuf frame, int from, int headerLength) {
        CRC32C crc = new CRC32C();
        update(crc, frame, from, WireFormat.CHECKSUM_AT);
        update(crc, frame, from + AFTER_CHECKSUM, headerLength - AFTER_CHECKSUM);
        return (int) crc.getValue();
    }

    private static void update(CRC32C crc, ByteBuf frame, int from, int length) {
        for (ByteBuffer buffer : frame.nioBuffers(from, length)) {
            crc.update(buffer);
        }
    }
}
