package io.github.reactiveraft.core.storage.internal.inspect;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.StorageFinding;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects the findings. Which entries a damaged place has removed from the log is known only when the log continues
 * behind it; until then the finding is open.
 */
final class InspectionFindings {

    private final Disk disk;
    private final List<StorageFinding> found = new ArrayList<>();
    private final List<Integer> open = new ArrayList<>();
    private final SortedSet<Integer> losses = new TreeSet<>();
    private @Nullable StorageException refusal;
    private @Nullable Obstacle obstacle;
    private @Nullable StorageException superseded;

    private record Obstacle(StorageFinding finding, StorageException why) {}

    InspectionFindings(Disk disk) {
        this.disk = disk;
    }

    List<StorageFinding> all() {
        return List.copyOf(found);
    }

    /** The first error that a start would report, or null if it would find everything. */
    @Nullable
    StorageException refusal() {
        return refusal == null ? superseded : refusal;
    }

    /** The same for an outdated copy of the data, which is sound in itself. */
    @Nullable
    StorageException damage() {
        return refusal;
    }

    /** The first finding that only shortens the log, or null if there is none. */
    @Nullable
    StorageFinding firstLoss() {
        return losses.isEmpty() ? null : found.get(losses.first());
    }

    /** The first finding that not even a forced recovery overcomes, or null if there is none. */
    @Nullable
    StorageFinding obstacle() {
        return obstacle == null ? null : obstacle.finding();
    }

    /** A forced recovery has given up the lost entries, so they no longer prevent a start. */
    void acceptLosses() {
        for (int number : losses) {
            StorageFinding finding = found.get(number);
            String more = "; the forced recovery goes on without the lost entries";
            found.set(number, finding.judged(StorageVerdict.CLEAN, finding.what() + more));
        }
        refusal = obstacle == null ? null : obstacle.why();
    }

    /** Adds that the other members know a later copy of the data. */
    void supersede(String file, long byteCount, StorageException why) {
        superseded = why;
        note(StorageVerdict.UNUSABLE, file, 0, byteCount, StorageErrors.what(why, disk.locate(file)));
    }

    /** Adds a finding that recovery would refuse. */
    void refuse(StorageVerdict verdict, String file, long offset, long byteCount, StorageException why) {
        String what = StorageErrors.what(why, disk.locate(file));
        refuse(new StorageFinding(verdict, file, offset, byteCount, what, 0, 0), why);
    }

    /** The same for damage to the log; another format version makes it unusable. */
    void refuse(String file, long offset, long byteCount, StorageException why) {
        StorageVerdict verdict = why.reason() == Reason.VERSION ? StorageVerdict.UNUSABLE : StorageVerdict.CORRUPT;
        refuse(verdict, file, offset, byteCount, why);
    }

    /**
     * Adds damage whose effect is still unknown, see {@link #judge} and {@link #setLoss}.
     *
     * @return the number of the finding
     */
    int noteDamage(String file, long offset, long byteCount, StorageException why) {
        note(StorageVerdict.CLEAN, file, offset, byteCount, StorageErrors.what(why, disk.locate(file)));
        open.add(found.size() - 1);
        return found.size() - 1;
    }

    /** Sets the verdict of a damage that was added before. */
    void judge(int number, StorageVerdict verdict, StorageException why) {
        StorageFinding finding = found.get(number);
        String more = verdict == StorageVerdict.CLEAN ? "; nothing is lost, because later data replaces it" : "";
        found.set(number, finding.judged(verdict, finding.what() + more));
        if (!verdict.isSound()) {
            losses.add(number);
            refusal = refusal == null ? why : refusal;
        }
    }

    /** Accepts the loss in one finding about a damaged journal, because an operator has deleted the journal's mark. */
    void giveUp(int number) {
        losses.add(number);
        StorageFinding finding = found.get(number);
        String more =
                "; " + JournalMark.NAME + " was deleted, so the last replica of a group goes on without these entries";
        found.set(number, finding.judged(StorageVerdict.DOUBTFUL, finding.what() + more));
    }

    void note(StorageVerdict verdict, String file, long offset, long byteCount, String what) {
        note(new StorageFinding(verdict, file, offset, byteCount, what, 0, 0));
    }

    /** Adds a finding that only shortens the log: entries are lost, but those before them can be used. */
    void lose(StorageVerdict verdict, String file, StorageException why) {
        lose(new StorageFinding(verdict, file, 0, 0, StorageErrors.what(why, disk.locate(file)), 0, 0), why);
    }

    void lose(StorageFinding finding, StorageException why) {
        refusal = refusal == null ? why : refusal;
        losses.add(found.size());
        note(finding);
    }

    void refuse(StorageFinding finding, StorageException why) {
        obstacle = obstacle == null ? new Obstacle(finding, why) : obstacle;
        refusal = refusal == null ? why : refusal;
        note(finding);
    }

    void note(StorageFinding finding) {
        found.add(finding);
    }

    long size(String file) throws IOException {
        try (DiskFile opened = disk.open(file, false)) {
            return opened.size();
        }
    }

    /** Sets the entries that all open findings have removed together; both 0 for none. */
    void setLoss(long firstIndex, long lastIndex) {
        for (int number : open) {
            found.set(number, found.get(number).losing(firstIndex, lastIndex));
        }
        open.clear();
    }
}
