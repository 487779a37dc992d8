package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.journal.JournalReplay;
import io.github.reactiveraft.core.storage.internal.journal.SyncedEnd;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what a start has found, and remembers the torn write that it must remove. */
final class RecoveryReport implements LogScan.Report {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryReport.class);

    private @Nullable StorageException firstDamage;
    private @Nullable Torn torn;

    private final SyncedEnd synced;

    private record Torn(Segment segment, long from, long upTo, long lastIndex) {}

    RecoveryReport(SyncedEnd synced) {
        this.synced = synced;
    }

    @Override
    public void torn(Segment segment, long from, long upTo, long lastIndex) {
        torn = new Torn(segment, from, upTo, lastIndex);
    }

    @Override
    public void damaged(Segment segment, long offset, long byteCount, StorageException why) {
        if (synced.isCause(why)) {
            LOG.warn("Found damage, check the device: {}", why.getMessage());
            // Damage to the journal replaces any earlier damage to the log, which may be harmless by now.
            firstDamage = why;
        } else {
            damaged(segment.path(), why);
        }
    }

    void damaged(String path, StorageException why) {
        LOG.warn(
                "Found damage, check the device: file={} offset={}: {}",
                path,
                StorageErrors.offset(why, path),
                StorageErrors.what(why, path));
        firstDamage = firstDamage == null ? why : firstDamage;
    }

    @Override
    public void lost(long firstIndex, long lastIndex) {
        if (firstIndex > 0) {
            LOG.warn("The damage has removed entries {} to {}", firstIndex, lastIndex == 0 ? "the end" : lastIndex);
        }
    }

    @Override
    public void read(Segment segment, long usedBytes) {
        // Only inspections need this.
    }

    /** Warns that the log has lost entries that may have been acknowledged. */
    void recovering(String directory, EntryId last, EntryId lastKnown) {
        LOG.warn(
                "The log in {} ends with entry {}, but had reached {}. Until other members have sent the missing"
                        + " entries, the node starts no election, and votes for no candidate that lacks them",
                directory,
                last,
                lastKnown.index() == Long.MAX_VALUE ? "a later one, up to term " + lastKnown.term() : lastKnown);
    }

    /** Null if there was none. */
    @Nullable
    StorageException firstDamage() {
        return firstDamage;
    }

    /** Writes zeros over a torn write, so that nothing of it is ever taken for a later one. The caller must sync. */
    void dropTornTail() throws IOException {
        Torn tail = torn;
        if (tail != null) {
            AtomicFile.fillWithZeros(tail.segment.file(), tail.from, tail.upTo);
            LOG.warn(
                    "Removed a torn write of {} bytes at the end of the log; nothing shows that it was synced:"
                            + " file={} offset={} lastIndex={}",
                    tail.upTo - tail.from,
                    tail.segment.path(),
                    tail.from,
                    tail.lastIndex);
        }
    }

    void givenUp(String directory, EntryId last) {
        LOG.warn(
                "{} goes on from entry {} without the acknowledged entries after it, because its file {} was deleted",
                directory,
                last,
                JournalMark.NAME);
    }

    void badSectors(Segment segment) {
        LOG.warn(
                "The disk cannot read all of {}, so the log continues in a new file: check the device", segment.path());
    }

    void tornJournal(String directory) {
        LOG.warn("Recovered {}: {}", directory, JournalReplay.TORN);
    }
}
