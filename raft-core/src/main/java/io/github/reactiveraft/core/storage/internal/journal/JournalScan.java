package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.TolerantFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** What the headers and summaries of a journal file say: which records each log has, and what damage may hide. */
final class JournalScan {

    private static final int CHUNK_BYTES = 256 * 1024;

    private final int ringBytes;
    private final Map<Long, NavigableMap<Long, JournalRecord>> byLog = new TreeMap<>();

    private long host;
    private long neededFrom;
    private long syncedUpTo;
    private boolean hasSummaries;
    private boolean isTorn;
    private @Nullable Gap lastGap;
    private OptionalLong firstLostHeader = OptionalLong.empty();

    /** Offsets at which any log may have lost acknowledged records. */
    record Gap(long from, long before) {}

    /** @param recordedEnd the offset up to which another file proves that the journal was synced */
    JournalScan(TolerantFile file, JournalMark mark, long recordedEnd) throws IOException {
        ringBytes = mark.journalBytes();
        List<JournalRecord> headers = headers(file, mark.journalId());
        if (headers.isEmpty()) {
            lastGap = new Gap(0, Long.MAX_VALUE);
            return;
        }
        JournalRecord newest = headers.get(headers.size() - 1);
        hasSummaries = headers.stream().anyMatch(JournalSummary::isSummary);
        host = headers.stream()
                .mapToLong(JournalRecord::host)
                .filter(id -> id != 0)
                .findFirst()
                .orElse(0);
        isTorn = !newest.isEndOfJournal();
        neededFrom = newest.neededFrom();
        // The last batch counts as synced if a bad sector may have held the proof of that.
        boolean isEndUnreadable =
                isTorn && isUnreadable(file, newest.syncedUpTo(), newest.end(), JournalRecord.HEADER_BYTES);
        syncedUpTo = Math.max(recordedEnd, isEndUnreadable ? newest.end() : newest.syncedUpTo());
        SortedMap<Long, Long> known = new TreeMap<>();
        headers.forEach(header -> known.put(header.offset(), header.end()));
        firstLostHeader = gapsIn(known).stream().mapToLong(Gap::from).findFirst();
        collect(file, headers, known);
        gapsIn(known).forEach(gap -> lastGap = gap);
        long endOfBatches = isTorn ? newest.end() : newest.offset();
        if (file.size() != ringBytes) {
            lastGap = new Gap(file.size(), Long.MAX_VALUE);
        } else if (endOfBatches < recordedEnd) {
            // The recorded end is only a lower bound, so any later batch may be lost too.
            lastGap = new Gap(endOfBatches, Long.MAX_VALUE);
        } else if (isTorn && mayHideBatch(file, newest.end())) {
            lastGap = new Gap(newest.end(), Long.MAX_VALUE);
        }
    }

    /** The records of a log, in the order in which they were written. Their payloads may be lost. */
    Collection<JournalRecord> recordsOf(long log) {
        return byLog.getOrDefault(log, Collections.emptyNavigableMap()).values();
    }

    /** See {@link JournalRecord#host}; 0 if no record tells it. */
    long host() {
        return host;
    }

    Set<Long> logs() {
        return new TreeSet<>(byLog.keySet());
    }

    /** Whether {@link #logs} includes each log that has a mark of this journal, which was created with this length. */
    boolean namesAllLogs(int createdBytes) {
        return hasSummaries && lastGap == null && ringBytes == createdBytes;
    }

    /** Whether anything shows that this record was synced. If not, it may be torn. */
    boolean wasSynced(JournalRecord header) {
        return header.offset() < syncedUpTo;
    }

    /** Whether the record's log may still need it. If not, it has had its checkpoint, and may be overwritten. */
    boolean isNeeded(JournalRecord header) {
        return header.offset() >= neededFrom;
    }

    /** Whether the journal lacks the end record that is written after each sync, as it may after a crash. */
    boolean isTorn() {
        return isTorn;
    }

    /** The offset of the first needed header that is lost, even if a summary makes up for it. */
    OptionalLong firstLostHeader() {
        return firstLostHeader;
    }

    Optional<Gap> gapAfter(long offset) {
        return Optional.ofNullable(lastGap).filter(gap -> gap.before() > offset);
    }

    private List<JournalRecord> headers(DiskFile file, long journalId) throws IOException {
        List<JournalRecord> records = new ArrayList<>();
        ByteBuffer chunk = ByteBuffer.allocate(Math.min(CHUNK_BYTES, ringBytes)).order(ByteOrder.LITTLE_ENDIAN);
        for (long position = 0; position < ringBytes; position += chunk.capacity()) {
            int length = file.read(position, chunk.clear());
            for (int at = 0; at + JournalRecord.HEADER_BYTES <= length; at += JournalRecord.HEADER_BYTES) {
                JournalRecord found = JournalRecord.read(chunk, at, journalId);
                if (found != null && found.offset() % ringBytes == position + at) {
                    records.add(found);
                }
            }
        }
        records.sort(Comparator.comparingLong(JournalRecord::offset));
        return records;
    }

    /** Sorts the records by log, and adds the ranges that summaries cover to the known ones. */
    private void collect(DiskFile file, List<JournalRecord> headers, SortedMap<Long, Long> known) throws IOException {
        for (JournalRecord header : headers) {
            if (header.log() != 0) {
                add(header);
            }
            ByteBuffer payload =
                    JournalSummary.isSummary(header) && wasSynced(header) ? header.payload(file, ringBytes) : null;
            if (payload != null) {
                JournalSummary summary = JournalSummary.read(header, payload);
                summary.records().forEach(this::add);
                known.merge(summary.from(), header.end(), Math::max);
            }
        }
    }

    private void add(JournalRecord header) {
        byLog.computeIfAbsent(header.log(), log -> new TreeMap<>()).put(header.offset(), header);
    }

    /** What is needed and was synced, but lies outside these ranges, which are given by their starts and ends. */
    private List<Gap> gapsIn(SortedMap<Long, Long> known) {
        List<Gap> gaps = new ArrayList<>();
        long expected = neededFrom;
        for (Map.Entry<Long, Long> range : known.entrySet()) {
            long offset = Math.min(range.getKey(), syncedUpTo);
            if (offset > expected) {
                gaps.add(new Gap(expected, offset));
            }
            expected = Math.max(expected, range.getValue());
        }
        return gaps;
    }

    /** Whether bad sectors may hide synced records from this offset on. Their summary would begin a later block. */
    private boolean mayHideBatch(TolerantFile file, long end) {
        int block = JournalFile.blockBytes(ringBytes);
        return isUnreadable(file, end, end, block)
                && (!hasSummaries
                        || isUnreadable(
                                file, end - end % block + block, end + JournalFile.batchBytes(ringBytes), block));
    }

    /** Whether a header at any of these offsets could not be read. */
    private boolean isUnreadable(TolerantFile file, long from, long upTo, int step) {
        return LongStream.iterate(from, offset -> offset <= upTo, offset -> offset + step)
                .map(offset -> offset % ringBytes)
                .anyMatch(
                        position -> file.firstUnreadable(position, position + 1).isPresent());
    }
}
