package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.core.internal.files.ErasableLog;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.JournalErasure;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One erasure of an open directory. It deletes nothing that a start needs: segments and snapshots go by the usual rules
 * when later snapshots are adopted. See {@code docs/internals/storage.md}.
 */
final class DirectoryErasure implements ErasableLog.Steps {

    private static final String DAMAGED = ".damaged";

    private final Disk disk;
    private final Supplier<OpenLog> log;
    private final Consumer<BackgroundWork.Work> change;
    private final @Nullable JournalErasure journal;

    private @Nullable SegmentHeader fresh;
    private List<String> otherDirectories = List.of();

    /**
     * @param log throws if it is no longer open
     * @param change does work whose failure closes the storage
     */
    DirectoryErasure(
            Disk disk, Supplier<OpenLog> log, Consumer<BackgroundWork.Work> change, @Nullable JournalErasure journal) {
        this.disk = disk;
        this.log = log;
        this.change = change;
        this.journal = journal;
    }

    @Override
    public Optional<Long> tryMoveOn() {
        OpenLog open = log.get();
        AtomicBoolean isPrepared = new AtomicBoolean();
        unlessFull(() -> isPrepared.set(open.appender().prepareFresh()));
        if (!isPrepared.get()) {
            return Optional.empty();
        }
        change.accept(() -> fresh = open.appender().switchToFresh());
        if (journal != null) {
            unlessFull(() -> {
                journal.retire();
                otherDirectories = journal.otherDirectories(
                        disk, open.identityFile().file().owner().group());
            });
        }
        return Optional.of(Objects.requireNonNull(fresh).firstIndex());
    }

    @Override
    public ErasableLog.Leftovers sweep(long snapshotIndex) {
        OpenLog open = log.get();
        List<String> passing = new ArrayList<>();
        unlessFull(() -> {
            open.snapshots().discardObsolete();
            List<String> names = disk.list("");
            for (String name : names) {
                if (name.endsWith(DAMAGED)) {
                    AtomicFile.deleteIfExists(disk, name);
                } else if (isEarlierSegment(name)) {
                    passing.add(disk.locate(name) + " is not deleted yet: erase again");
                }
            }
            open.snapshots()
                    .filesBefore(snapshotIndex, names)
                    .forEach(name -> passing.add(disk.locate(name)
                            + " is still read for a backup or a member, or cannot be deleted: erase again later"));
            disk.forceDirectory("");
            if (journal != null) {
                passing.addAll(journal.remaining());
            }
        });
        return new ErasableLog.Leftovers(passing, otherDirectories);
    }

    /** Whether a file is a segment before the fresh one, also under the name that it has while it waits for reuse. */
    private boolean isEarlierSegment(String name) {
        long first = Objects.requireNonNull(fresh, "The log has not moved on").number();
        return Segment.inOrder(List.of(name.replace(AtomicFile.TEMPORARY, ""))).stream()
                .anyMatch(segment -> Segment.number(segment) < first);
    }

    /** Runs work that leaves the log as it is, so a lack of space or file descriptors does not close the storage. */
    private void unlessFull(BackgroundWork.Work work) {
        List<DiskFullException> noRoom = new ArrayList<>();
        change.accept(() -> {
            try {
                work.run();
            } catch (DiskFullException e) {
                noRoom.add(e);
            }
        });
        if (!noRoom.isEmpty()) {
            throw StorageErrors.full(disk.locate(""), noRoom.get(0));
        }
    }
}
