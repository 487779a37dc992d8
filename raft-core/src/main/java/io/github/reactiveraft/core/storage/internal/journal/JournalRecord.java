package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header of a record in a journal file. Its payload is a copy of frames that one log has appended to a segment.
 *
 * @param offset how many bytes the journal had taken before; the file is a ring, so this grows beyond its length
 * @param syncedUpTo all records before this offset were synced when this one was written
 * @param neededFrom all records before this offset had been synced in their own segments by then
 * @param log see {@link JournalMark#logOf}; 0 in the journal's own records
 * @param segment the number of the segment
 * @param position where the payload belongs in the segment
 * @param last the last entry of the payload; {@link EntryId#NONE} unless this is from a {@link JournalSummary}
 */
record JournalRecord(
        long offset,
        long syncedUpTo,
        long neededFrom,
        long log,
        long segment,
        int position,
        int length,
        int checksum,
        EntryId last) {

    /** Records begin at multiples of this, so a header never lies in two sectors, or at both ends of the file. */
    static final int HEADER_BYTES = 64;

    private static final int CHECKED_BYTES = HEADER_BYTES - Integer.BYTES;

    /** Follows the last sync, so that damage is not taken for a torn write. The next record replaces it. */
    static JournalRecord synced(long offset, long neededFrom) {
        return new JournalRecord(offset, offset, neededFrom, 0, 0, 0, 0, 0, EntryId.NONE);
    }

    /** The size of a record with its header and its padding. */
    static int sizeFor(int payloadBytes) {
        return HEADER_BYTES + payloadBytes + Math.floorMod(-payloadBytes, HEADER_BYTES);
    }

    static int checksumOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /** Returns null unless a valid header is there. Commands cannot imitate one, because the id is random. */
    static @Nullable JournalRecord read(ByteBuffer bytes, int at, long journalId) {
        if (bytes.getLong(at) != journalId
                || bytes.getInt(at + CHECKED_BYTES) != checksumOf(bytes.slice(at, CHECKED_BYTES))) {
            return null;
        }
        ByteBuffer in = bytes.slice(at, CHECKED_BYTES).order(bytes.order()).position(Long.BYTES);
        return new JournalRecord(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                EntryId.NONE);
    }

    ByteBuffer write(ByteBuffer out, long journalId) {
        int start = out.position();
        out.putLong(journalId).putLong(offset).putLong(syncedUpTo).putLong(neededFrom);
        out.putLong(log).putLong(segment).putInt(position).putInt(length).putInt(checksum);
        return out.putInt(checksumOf(out.slice(start, CHECKED_BYTES)));
    }

    /** Whether this is the record of {@link #synced}. */
    boolean isEndOfJournal() {
        return log == 0 && length == 0;
    }

    /** The directory id of the host's catalog if this is a record of padding, and otherwise 0. */
    long host() {
        return log == 0 && position == 0 ? segment : 0;
    }

    /** Reads the payload from a ring of this size; null if it does not match its checksum. */
    @Nullable
    ByteBuffer payload(DiskFile file, int ringBytes) throws IOException {
        ByteBuffer payload = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        file.read(offset % ringBytes + HEADER_BYTES, payload);
        if (payload.hasRemaining()) {
            file.read(0, payload);
        }
        return checksumOf(payload.flip().duplicate()) == checksum ? payload : null;
    }

    long end() {
        return offset + sizeFor(length);
    }
}
