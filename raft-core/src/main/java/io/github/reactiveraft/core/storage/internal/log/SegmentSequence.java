package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The place of a segment in the log, according to its header. Decides which segments of a directory are the log: the
 * last ones without a gap in their numbers, beginning with the latest one that starts a new log. Earlier ones are
 * obsolete if the snapshot covers them; otherwise something is missing.
 *
 * @param number counts the segments
 * @param firstIndex the next index of the log when the segment was created
 * @param isNewLog whether a new log starts here, behind a snapshot
 */
public record SegmentSequence(long number, long firstIndex, boolean isNewLog) {

    public static SegmentSequence of(SegmentHeader header) {
        return new SegmentSequence(header.number(), header.firstIndex(), header.isNewLog());
    }

    /**
     * The number of obsolete segments at the start of the list, which must not be empty. If the log cannot start with
     * the next one, something is missing; then the segments before the gap are read, too.
     */
    public static int firstOf(List<SegmentSequence> files, EntryId snapshot) {
        int first = leftOverCount(files, snapshot);
        while (first > 0 && !files.get(first).isNewLog && !files.get(first).canStartWith(snapshot)) {
            first = leftOverCount(files.subList(0, first), snapshot);
        }
        return first;
    }

    private static int leftOverCount(List<SegmentSequence> files, EntryId snapshot) {
        int connected = files.size() - 1;
        while (connected > 0 && files.get(connected).continues(files.get(connected - 1))) {
            connected--;
        }
        // An obsolete segment may start at a later index than its successor, if the log was truncated since.
        for (int first = connected; first < files.size(); first++) {
            if (files.get(first).canStartWith(snapshot)) {
                return first;
            }
        }
        return connected;
    }

    /** Why the log cannot start with this segment, or null if it can. */
    @Nullable
    public StorageException missing(String path, EntryId snapshot) {
        return canStartWith(snapshot) ? null : missing(path);
    }

    /** Whether this segment is the direct successor of another one. */
    public boolean continues(SegmentSequence before) {
        return !isNewLog && before.number + 1 == number;
    }

    /** Whether the log may start here: at index 1, or behind an entry that the newest snapshot covers. */
    public boolean canStartWith(EntryId snapshot) {
        boolean isFirst = firstIndex == 1;
        boolean isCovered = !snapshot.equals(EntryId.NONE) && firstIndex - 1 <= snapshot.index();
        return isFirst || isCovered;
    }

    /** The error if the log starts here but must not. */
    public StorageException missing(String path) {
        return StorageErrors.corrupt(
                path,
                0,
                isNewLog
                        ? "it needs a snapshot up to index " + (firstIndex - 1) + " or later, which is missing"
                        : "segment " + (number - 1) + " should come before it");
    }
}
