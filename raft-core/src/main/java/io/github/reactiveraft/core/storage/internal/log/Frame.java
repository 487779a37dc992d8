package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header of one record of the log, little-endian. The payload follows it, and then the next frame without a gap:
 *
 * <pre>
 *  0 magic u32   4 crc32c u32 (of bytes 8 to 47, the file position, the segment and its owner)
 *  8 kind u32   12 payload length u32   16 entry count u32   20 crc32c u32 of the payload
 * 24 index i64   32 group start i64   40 previous term i64
 * </pre>
 *
 * <p>Zeros are no valid frame. A reused file has another magic than in its earlier uses, and the checksum covers the
 * position, so frames from elsewhere are not valid either. A group is all frames that one sync made durable. If a valid
 * frame's group starts after a damaged frame, the damaged one had been synced, see {@link SegmentScan}.
 *
 * @param position of the frame in the file
 * @param kind {@link #ENTRIES}, {@link #TRUNCATION} or {@link #SYNCED}
 * @param payloadBytes 0 except for entries
 * @param payloadChecksum the CRC-32C of the payload
 * @param index of the first entry, of the first one removed, or of the next one expected
 * @param groupStart the position of the group's first frame
 * @param previousTerm the term of the entry before the index, 0 if there is none
 */
public record Frame(
        long position,
        int kind,
        int payloadBytes,
        int entryCount,
        int payloadChecksum,
        long index,
        long groupStart,
        long previousTerm) {

    /** The length of a frame without its payload. */
    public static final int OVERHEAD = 48;

    /** The payload is an {@link EntryBatch}. */
    static final int ENTRIES = 1;

    /** The log was truncated: entries from the index on are removed. */
    public static final int TRUNCATION = 2;

    /** Everything before this frame is durable. */
    public static final int SYNCED = 3;

    static final int MAGIC = 0xF7A3_51C9;

    private static final int MIN_ENTRY_BYTES = EntryBatch.ENTRY_OVERHEAD;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** The magic for a reused file: never zero, and different for two billion files. */
    static int magicOf(long segmentNumber) {
        return MAGIC ^ (int) segmentNumber << 1;
    }

    /** Whether a frame may start here: a fast check that excludes most other bytes. */
    static boolean isMagic(byte[] bytes, int at, Segment segment) {
        return (int) INT.get(bytes, at) == segment.magic();
    }

    /** Returns the frame at a position of a segment, or null if there is no valid one. */
    static @Nullable Frame read(byte[] bytes, int at, Segment segment, long position) {
        if (!isMagic(bytes, at, segment) || (int) INT.get(bytes, at + 4) != checksum(bytes, at, segment, position)) {
            return null;
        }
        Frame frame = new Frame(
                position,
                (int) INT.get(bytes, at + 8),
                (int) INT.get(bytes, at + 12),
                (int) INT.get(bytes, at + 16),
                (int) INT.get(bytes, at + 20),
                (long) LONG.get(bytes, at + 24),
                (long) LONG.get(bytes, at + 32),
                (long) LONG.get(bytes, at + 40));
        return frame.isPossibleIn(segment) ? frame : null;
    }

    public void write(byte[] bytes, Segment segment) {
        INT.set(bytes, 0, segment.magic());
        INT.set(bytes, 8, kind);
        INT.set(bytes, 12, payloadBytes);
        INT.set(bytes, 16, entryCount);
        INT.set(bytes, 20, payloadChecksum);
        LONG.set(bytes, 24, index);
        LONG.set(bytes, 32, groupStart);
        LONG.set(bytes, 40, previousTerm);
        INT.set(bytes, 4, checksum(bytes, 0, segment, position));
    }

    /** The position right behind the frame. */
    public long end() {
        return position + OVERHEAD + payloadBytes;
    }

    public long lastIndex() {
        return index + entryCount - 1;
    }

    /** The last entry that the log had before this frame; after a truncation, the last one that remains. */
    public EntryId before() {
        return new EntryId(previousTerm, index - 1);
    }

    private boolean isPossibleIn(Segment segment) {
        if (payloadBytes < 0
                || end() > segment.size()
                || index < 1
                || previousTerm < 0
                || (previousTerm == 0) != (index == 1)) {
            return false;
        }
        if (groupStart < segment.dataStart() || groupStart > position) {
            return false;
        }
        return switch (kind) {
            case ENTRIES -> entryCount > 0 && (long) entryCount * MIN_ENTRY_BYTES <= payloadBytes;
            case TRUNCATION, SYNCED -> entryCount == 0 && payloadBytes == 0;
            default -> false;
        };
    }

    private static int checksum(byte[] bytes, int at, Segment segment, long position) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, at + 8, OVERHEAD - 8);
        segment.salt(crc);
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            crc.update((int) (position >>> shift));
        }
        return (int) crc.getValue();
    }
}
