package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.SnapshotAdoption;

/** Checks entries and snapshots before they are written, so that a bug cannot make the log inconsistent. */
public final class AppendChecks {

    private AppendChecks() {}

    /** Whether these entries continue a log that ends with this index and term. */
    static boolean isNext(EntryBatch entries, long lastIndex, long lastTerm) {
        return entries.firstIndex() == lastIndex + 1 && entries.term(entries.firstIndex()) >= lastTerm;
    }

    /** Refuses entries that do not continue the log, or are too large to be read again. */
    public static void require(EntryBatch entries, long lastIndex, long lastTerm, int entryBytes) {
        if (entries.isEmpty()) {
            return;
        }
        if (!isNext(entries, lastIndex, lastTerm)) {
            throw new IllegalArgumentException(entries + " do not follow index " + lastIndex + " of term " + lastTerm);
        }
        if (entries.byteCount() - EntryBatch.ENTRY_OVERHEAD > entryBytes) {
            requireSmall(entries, entryBytes);
        }
    }

    /** Refuses to reset a log that contains the snapshot's last entry, and to keep one that does not. */
    public static void requireFits(SnapshotAdoption adoption, boolean isContained) {
        if (adoption.isReset() == isContained) {
            throw new IllegalArgumentException("The log " + (isContained ? "contains" : "does not contain")
                    + " the last entry of " + adoption.snapshot() + ", but the request assumes the opposite");
        }
    }

    /** Refuses to remove entries that an adopted snapshot covers, because they are committed. */
    public static void requireUncovered(long truncateFrom, long snapshotIndex) {
        if (truncateFrom <= snapshotIndex) {
            throw new IllegalArgumentException("Entries from " + truncateFrom + " on cannot be removed: those up to "
                    + snapshotIndex + " are in a snapshot, and so committed");
        }
    }

    private static void requireSmall(EntryBatch entries, int entryBytes) {
        for (long at = entries.firstIndex(); at <= entries.lastIndex(); at++) {
            if (entries.payload(at).remaining() > entryBytes) {
                throw new IllegalArgumentException("Entry " + at + " has more than the " + entryBytes
                        + " bytes of payload that this storage was opened for");
            }
        }
    }
}
