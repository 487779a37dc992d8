package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the writes of many logs for one {@link JournalFile}, and knows which part of the ring is still needed. A
 * record is needed until its log has synced its own segment, which is called a checkpoint. The last record of a log
 * stays until its lease ends, so the file names each log that has a mark.
 *
 * <p>No log ever waits for another one. If the ring has no room, or the file fails, a log syncs its own segment
 * instead. For any thread.
 */
public final class JournalWriter {

    private static final Logger LOG = LoggerFactory.getLogger(JournalWriter.class);

    private final JournalFile file;
    private final JournalSyncRecorder recorder;
    private final Executor thread;
    private final Executor loops;
    private final NodeTime time;

    // All guarded by this.

    /** The leases by the offset of their first needed record. */
    private final NavigableMap<Long, Lease> needed = new TreeMap<>();

    /**
     * The numbers of the logs that were closed while their {@link JournalMark} may still have named this journal. The
     * next start of such a log reads the journal, so its file must be kept.
     */
    private final Set<Long> abandoned = new TreeSet<>();

    private List<JournalFile.Write> waiting = new ArrayList<>();
    private long waitingFrom;
    private long end;
    private boolean isWriting;
    private volatile boolean isRetired;

    JournalWriter(JournalFile file, JournalSyncRecorder recorder, Executor thread, Executor loops, NodeTime time) {
        this.recorder = recorder;
        this.time = time;
        this.file = file;
        this.thread = thread;
        this.loops = loops;
    }

    /** One log's use of the journal, from before its mark is written until after that is deleted. */
    public final class Lease {

        private final JournalMark mark;
        private final Runnable checkpoint;

        private long firstNeeded = -1;
        private long lastRecord;
        private boolean isCheckpointed = true;
        private boolean isCheckpointRequested;
        private volatile boolean isListed;

        private Lease(JournalMark mark, Runnable checkpoint) {
            this.mark = mark;
            this.checkpoint = checkpoint;
        }

        public JournalMark mark() {
            return mark;
        }

        /** Whether the journal durably names this log. Only then may the log write its mark. */
        public boolean isListed() {
            return isListed;
        }

        public boolean isRetired() {
            return isRetired;
        }

        /** A busy log makes its next write a checkpoint when this is true, and so never has to be asked for one. */
        public boolean isCheckpointDue() {
            synchronized (JournalWriter.this) {
                return isRetired || (!isCheckpointed && end - firstNeeded > file.size() / 2);
            }
        }

        /**
         * Adds frames to the journal, without blocking. Once the frames are durable, {@code onEnd} gets the nanoseconds
         * that the disk took. It gets nothing if the log must sync them itself.
         */
        public void write(EncodedFrames frames, Consumer<OptionalLong> onEnd) {
            if (!offer(this, new JournalFile.Write(mark.log(), frames, onEnd))) {
                onEnd.accept(OptionalLong.empty());
            }
        }

        /** The log has synced all that it has written, so all its records but the last may be overwritten. */
        public void onCheckpoint() {
            synchronized (JournalWriter.this) {
                needFrom(lastRecord);
                isCheckpointed = true;
            }
        }

        private void needFrom(long offset) {
            needed.remove(firstNeeded);
            needed.put(offset, this);
            firstNeeded = offset;
        }

        /** The log cannot delete its mark for now. The other logs get a new journal, and this one stays as it is. */
        public void retireJournal() {
            retire();
        }

        /** Ends the lease. If the mark may still exist, the next start of the log reads this journal. */
        public void end(boolean isMarkDeleted) {
            if (!isMarkDeleted) {
                retire();
            }
            synchronized (JournalWriter.this) {
                needed.remove(firstNeeded);
                if (!isMarkDeleted) {
                    abandoned.add(mark.log());
                }
            }
        }
    }

    /** Begins a lease with an empty record, unless there is no room for that. */
    Optional<Lease> lease(long log, Runnable checkpoint) {
        Lease lease = new Lease(file.markFor(log), checkpoint);
        EncodedFrames none = new EncodedFrames(0, 0, ByteBuffer.allocate(0), EntryId.NONE);
        return offer(lease, new JournalFile.Write(log, none, synced -> lease.isListed = synced.isPresent()))
                ? Optional.of(lease)
                : Optional.empty();
    }

    String name() {
        return file.name();
    }

    boolean isRetired() {
        return isRetired;
    }

    /** Whether the file no longer changes. */
    boolean isClosed() {
        return file.isClosed();
    }

    /** The logs whose next start needs this journal; empty while an open log uses it, or can begin to. */
    synchronized Optional<Set<Long>> abandonedLogs() {
        return isClosed() && needed.isEmpty() ? Optional.of(new TreeSet<>(abandoned)) : Optional.empty();
    }

    private boolean offer(Lease lease, JournalFile.Write write) {
        synchronized (this) {
            long recordEnd = end + JournalRecord.sizeFor(write.frames().length());
            long next = file.batchEnd(recordEnd, waiting.size() + 1);
            int batchBytes = JournalFile.batchBytes(file.size());
            // A power cut may tear the next batch so that none of its headers is left. The replay then goes by this
            // batch, so the next one must not reach what this one calls needed.
            boolean hasRoom = next - neededFrom() <= file.size() - batchBytes;
            if (isRetired || !hasRoom || next - waitingFrom + JournalRecord.HEADER_BYTES > batchBytes) {
                return false;
            }
            if (lease.isCheckpointed) {
                lease.needFrom(end);
            }
            lease.isCheckpointed = false;
            lease.lastRecord = end;
            waiting.add(write);
            end = recordEnd;
            if (isWriting) {
                return true;
            }
            isWriting = true;
        }
        // The groups whose turns are already queued run first, so that their writes share this sync.
        loops.execute(() -> thread.execute(this::writeBatch));
        return true;
    }

    private long neededFrom() {
        return needed.isEmpty() ? waitingFrom : Math.min(waitingFrom, needed.firstKey());
    }

    private void writeBatch() {
        JournalFile.Batch batch = takeBatch();
        long begunAt = time.nanos();
        boolean isDurable = attempt(() -> file.sync(batch));
        OptionalLong took = isDurable ? OptionalLong.of(time.nanos() - begunAt) : OptionalLong.empty();
        loops.execute(() -> batch.writes().forEach(write -> write.onEnd().accept(took)));
        if (isDurable) {
            recorder.onSynced(batch.end(), this::attempt);
        }
        overdue().forEach(lease -> lease.checkpoint.run());
        if (hasMore()) {
            thread.execute(this::writeBatch);
        } else {
            attempt(() -> file.markSynced(batch));
        }
    }

    private synchronized JournalFile.Batch takeBatch() {
        end = file.batchEnd(end, waiting.size());
        JournalFile.Batch batch = new JournalFile.Batch(waitingFrom, end, neededFrom(), waiting);
        waiting = new ArrayList<>();
        waitingFrom = end;
        return batch;
    }

    private synchronized boolean hasMore() {
        isWriting = !waiting.isEmpty();
        return isWriting;
    }

    /** The logs that have stopped writing, and whose records will soon be in the way. */
    private synchronized List<Lease> overdue() {
        List<Lease> overdue = new ArrayList<>();
        for (Lease lease : needed.headMap(end - file.size() / 8 * 5L).values()) {
            if (!lease.isCheckpointRequested) {
                lease.isCheckpointRequested = true;
                overdue.add(lease);
            }
        }
        return overdue;
    }

    private boolean attempt(BackgroundWork.Work work) {
        try {
            work.run();
            return true;
        } catch (IOException | RuntimeException | Error failure) {
            if (!isRetired) {
                LOG.warn(
                        "Writing {} has failed, so each group syncs by itself for now. Nothing is lost: check the device",
                        name(),
                        failure);
            }
            retire();
            return false;
        }
    }

    /** Closes the file for good, and asks all logs for a last checkpoint. Blocks. */
    void retire() {
        List<Lease> remaining;
        synchronized (this) {
            remaining = isRetired ? List.of() : List.copyOf(needed.values());
            isRetired = true;
        }
        try {
            try {
                file.close();
            } finally {
                recorder.close(!remaining.isEmpty());
            }
        } catch (IOException failure) {
            LOG.warn("Closing {} was not complete; nothing is lost", name(), failure);
        }
        remaining.forEach(lease -> lease.checkpoint.run());
    }
}
