package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.EntryId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A second copy of the latest headers, which ends each batch. It begins in a new block of the disk, so one bad block
 * never takes both a record and its copy. The copy says whose record was lost, and with which entry it ended.
 *
 * @param from each log that has a record between this offset and the summary has its last one in the list
 */
record JournalSummary(long from, List<JournalRecord> records) {

    /** Stands in the field {@code position} of a summary's header. */
    private static final int TAG = 1;

    private static final int COPY_BYTES = 52;

    /** The size with its header and its padding. */
    static int sizeFor(int recordCount) {
        return JournalRecord.sizeFor(recordCount * COPY_BYTES);
    }

    static boolean isSummary(JournalRecord header) {
        return header.log() == 0 && header.position() == TAG;
    }

    static JournalSummary read(JournalRecord header, ByteBuffer in) {
        List<JournalRecord> records = new ArrayList<>();
        while (in.remaining() >= COPY_BYTES) {
            records.add(new JournalRecord(
                    in.getLong(),
                    0,
                    0,
                    in.getLong(),
                    in.getLong(),
                    in.getInt(),
                    in.getInt(),
                    in.getInt(),
                    new EntryId(in.getLong(), in.getLong())));
        }
        records.removeIf(each -> each.log() == 0);
        return new JournalSummary(header.segment(), records);
    }

    /** Writes the summary into the rest of the batch's buffer, which must have zeros there. */
    void write(ByteBuffer out, JournalFile.Batch batch, long journalId) {
        long offset = batch.start() + out.position();
        int length = (int) (batch.end() - offset) - JournalRecord.HEADER_BYTES;
        ByteBuffer payload =
                out.slice(out.position() + JournalRecord.HEADER_BYTES, length).order(out.order());
        for (JournalRecord each : records) {
            payload.putLong(each.offset()).putLong(each.log()).putLong(each.segment());
            payload.putInt(each.position()).putInt(each.length()).putInt(each.checksum());
            payload.putLong(each.last().term()).putLong(each.last().index());
        }
        int checksum = JournalRecord.checksumOf(payload.clear());
        new JournalRecord(offset, batch.start(), batch.neededFrom(), 0, from, TAG, length, checksum, EntryId.NONE)
                .write(out, journalId);
    }
}
