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
import org.jspecify.annotations.Nullable;

/**
 * Collects the findings. Which entries a damaged place has removed from the log is known only when the log continues
 * behind it; until then the finding is open.
 */
final class InspectionFindings {

    private final Disk disk;
    private final List<StorageFinding> found = new ArrayList<>();
    private final List<Integer> open = new ArrayList<>();
    private @Nullable StorageException refusal;
    private @Nullable StorageException superseded;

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
            refusal = refusal == null ? why : refusal;
        }
    }

    /** The same for damage to a journal whose mark an operator has deleted. */
    void giveUp(int number) {
        StorageFinding finding = found.get(number);
        String more =
                "; " + JournalMark.NAME + " was deleted, so the last replica of a group goes on without these entries";
        found.set(number, finding.judged(StorageVerdict.DOUBTFUL, finding.what() + more));
    }

    void note(StorageVerdict verdict, String file, long offset, long byteCount, String what) {
        note(new StorageFinding(verdict, file, offset, byteCount, what, 0, 0));
    }

    void refuse(StorageFinding finding, StorageException why) {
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
