package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.core.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The valid headers of a journal file that is no longer written.
 *
 * @param syncedUpTo records from this offset on may be torn, and then were never acknowledged
 * @param damagedUpTo the end of the last needed part in which headers are unreadable; 0 if there is none
 * @param isTorn whether the record is missing that follows the last sync
 * @param byLog the records of each log, in the order in which they were written
 */
record JournalScan(long syncedUpTo, long damagedUpTo, boolean isTorn, Map<Long, List<JournalRecord>> byLog) {

    private static final int CHUNK_BYTES = 256 * 1024;

    static JournalScan of(DiskFile file, JournalMark mark) throws IOException {
        List<JournalRecord> records = headers(file, mark);
        Map<Long, List<JournalRecord>> byLog = new TreeMap<>();
        records.forEach(each ->
                byLog.computeIfAbsent(each.log(), log -> new ArrayList<>()).add(each));
        if (records.isEmpty() || file.size() != mark.journalBytes()) {
            return new JournalScan(0, Long.MAX_VALUE, false, byLog);
        }
        JournalRecord newest = records.get(records.size() - 1);
        long expected = newest.neededFrom();
        long damagedUpTo = 0;
        for (JournalRecord each : records) {
            long offset = Math.min(each.offset(), newest.syncedUpTo());
            damagedUpTo = offset > expected ? offset : damagedUpTo;
            expected = Math.max(expected, each.end());
        }
        return new JournalScan(newest.syncedUpTo(), damagedUpTo, newest.length() > 0, byLog);
    }

    private static List<JournalRecord> headers(DiskFile file, JournalMark mark) throws IOException {
        List<JournalRecord> records = new ArrayList<>();
        ByteBuffer chunk =
                ByteBuffer.allocate(Math.min(CHUNK_BYTES, mark.journalBytes())).order(ByteOrder.LITTLE_ENDIAN);
        for (long position = 0; position < mark.journalBytes(); position += chunk.capacity()) {
            int length = file.read(position, chunk.clear());
            for (int at = 0; at + JournalRecord.HEADER_BYTES <= length; at += JournalRecord.HEADER_BYTES) {
                JournalRecord found = JournalRecord.read(chunk, at, mark.journalId());
                if (found != null && found.offset() % mark.journalBytes() == position + at) {
                    records.add(found);
                }
            }
        }
        records.sort(Comparator.comparingLong(JournalRecord::offset));
        return records;
    }
}
