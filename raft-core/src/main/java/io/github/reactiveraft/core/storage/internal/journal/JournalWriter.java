package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the writes of many logs for one {@link JournalFile}, and knows which part of the ring is still needed. A
 * record is needed until its log has synced its own segment, which is called a checkpoint.
 *
 * <p>No log ever waits for another one. If the ring has no room, or the file fails, a log syncs its own segment
 * instead. For any thread.
 */
public final class JournalWriter {

    private static final Logger LOG = LoggerFactory.getLogger(JournalWriter.class);

    private final JournalFile file;
    private final Executor thread;
    private final Executor loops;

    // All guarded by this.
    private final Set<Lease> leases = new LinkedHashSet<>();

    /** The offset of each log's first needed record, in ascending order. */
    private final Map<Lease, Long> needed = new LinkedHashMap<>();

    private List<JournalFile.Write> waiting = new ArrayList<>();
    private long waitingFrom;
    private long end;
    private boolean isWriting;
    private volatile boolean isRetired;

    JournalWriter(JournalFile file, Executor thread, Executor loops) {
        this.file = file;
        this.thread = thread;
        this.loops = loops;
    }

    /** One log's use of the journal, from before its mark is written until after that is deleted. */
    public final class Lease {

        private final JournalMark mark;
        private final Runnable checkpoint;

        private boolean isCheckpointRequested;

        private Lease(JournalMark mark, Runnable checkpoint) {
            this.mark = mark;
            this.checkpoint = checkpoint;
        }

        public JournalMark mark() {
            return mark;
        }

        /** A busy log makes its next write a checkpoint when this is true, and so never has to be asked for one. */
        public boolean isCheckpointDue() {
            synchronized (JournalWriter.this) {
                return isRetired || end - needed.getOrDefault(this, end) > file.size() / 2;
            }
        }

        /**
         * Never blocks. {@code onEnd} gets true once the frames are durable, or false if the log must sync them itself.
         */
        public void write(EncodedFrames frames, Consumer<Boolean> onEnd) {
            if (!offer(this, new JournalFile.Write(mark.log(), frames, onEnd))) {
                onEnd.accept(false);
            }
        }

        /** The log has synced all that it has written, so its records may be overwritten. */
        public void onCheckpoint() {
            synchronized (JournalWriter.this) {
                needed.remove(this);
                isCheckpointRequested = false;
            }
        }

        /**
         * Ends the lease. If the mark may still exist, the next start of the log reads this journal, so it is retired.
         */
        public void end(boolean isMarkDeleted) {
            if (!isMarkDeleted) {
                retire();
            }
            synchronized (JournalWriter.this) {
                leases.remove(this);
            }
        }
    }

    synchronized Optional<Lease> lease(long log, Runnable checkpoint) {
        if (isRetired) {
            return Optional.empty();
        }
        Lease lease = new Lease(file.markFor(log), checkpoint);
        leases.add(lease);
        return Optional.of(lease);
    }

    String name() {
        return file.name();
    }

    boolean isRetired() {
        return isRetired;
    }

    /** Whether no log has a mark of this journal in use, or can still write one. */
    synchronized boolean isUnused() {
        return isRetired && leases.isEmpty();
    }

    private boolean offer(Lease lease, JournalFile.Write write) {
        synchronized (this) {
            long next = end + JournalRecord.sizeFor(write.frames().length());
            int batchBytes = JournalFile.batchBytes(file.size());
            // A power cut may tear the next batch so that none of its headers is left. The replay then goes by this
            // batch, so the next one must not reach what this one calls needed.
            boolean hasRoom = next - neededFrom() <= file.size() - batchBytes;
            if (isRetired || !hasRoom || next - waitingFrom + JournalRecord.HEADER_BYTES > batchBytes) {
                return false;
            }
            needed.putIfAbsent(lease, end);
            waiting.add(write);
            end = next;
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
        return needed.isEmpty()
                ? waitingFrom
                : Math.min(waitingFrom, needed.values().iterator().next());
    }

    private void writeBatch() {
        JournalFile.Batch batch = takeBatch();
        boolean isDurable = attempt(() -> file.sync(batch));
        loops.execute(() -> batch.writes().forEach(write -> write.onEnd().accept(isDurable)));
        overdue().forEach(lease -> lease.checkpoint.run());
        if (hasMore()) {
            thread.execute(this::writeBatch);
        } else {
            attempt(() -> file.markSynced(batch));
        }
    }

    private synchronized JournalFile.Batch takeBatch() {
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
        for (Map.Entry<Lease, Long> first : needed.entrySet()) {
            if (end - first.getValue() <= file.size() / 8 * 5L) {
                break;
            }
            if (!first.getKey().isCheckpointRequested) {
                first.getKey().isCheckpointRequested = true;
                overdue.add(first.getKey());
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
            remaining = isRetired ? List.of() : List.copyOf(leases);
            isRetired = true;
        }
        try {
            file.close();
        } catch (IOException failure) {
            LOG.warn("Closing {} was not complete; nothing is lost", name(), failure);
        }
        remaining.forEach(lease -> lease.checkpoint.run());
    }
}
