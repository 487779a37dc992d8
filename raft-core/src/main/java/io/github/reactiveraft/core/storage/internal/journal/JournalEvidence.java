package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the replicas' directories show about old journals. A directory that cannot be seen shows nothing, so a journal
 * stays until each of its logs is accounted for.
 */
final class JournalEvidence {

    private static final Logger LOG = LoggerFactory.getLogger(JournalEvidence.class);

    private final Set<String> named = new TreeSet<>();

    /** The logs whose directories have not started again. Somebody may have deleted their marks. */
    private final Set<Long> unreplayed = new TreeSet<>();

    private final Set<Long> replayed = new TreeSet<>();

    private final List<Incarnation> starts = new ArrayList<>();
    private final long host;
    private boolean isComplete;

    enum Verdict {
        UNNEEDED,

        /** A directory will replay the journal when it starts. */
        NEEDED,

        /** A directory that cannot be seen may need the journal. */
        UNKNOWN
    }

    /**
     * The logs that a journal serves.
     *
     * @param areAll false if other logs may name it too
     * @param host see {@link JournalScan#host}
     */
    record Logs(Set<Long> numbers, boolean areAll, long host) {}

    /**
     * Reads the directories. Blocks.
     *
     * @param doAllServe whether each replica of the host is a ready member of its group. Any other directory then
     *     belongs to a replica that was deleted or replaced
     */
    JournalEvidence(List<Disk> directories, long host, boolean doAllServe) {
        this.host = host;
        isComplete = doAllServe;
        for (Disk directory : directories) {
            try {
                read(directory);

            } catch (IOException | StorageException failure) {
                LOG.debug("Cannot tell whether {} needs a journal", directory.locate(""), failure);
                isComplete = false;
            }
        }
    }

    private void read(Disk directory) throws IOException {
        List<String> names = directory.list("");
        if (names.contains(JournalMark.NAME)) {
            JournalMark.read(directory).ifPresent(mark -> named.add(mark.journalName()));
        }
        if (names.contains(HardStateFile.NAME)) {
            // A start stores its number only after its replay is durable.
            HardStateFile.lastStart(directory).ifPresent(start -> {
                starts.add(start);
                unreplayed.add(JournalMark.logOf(start));
                replayed.add(JournalMark.logBefore(start));
            });
        }
    }

    /** Whether an old copy serves in place of this log's directory, as the only voter of a group can. */
    boolean isReplacedByOldCopy(long log) {
        return isComplete
                && !replayed.contains(log)
                && starts.stream().anyMatch(start -> JournalMark.isMissedBy(start, log));
    }

    boolean isReplayed(long log) {
        return replayed.contains(log);
    }

    Verdict judge(String journal, Logs logs) {
        List<Long> unseen = logs.numbers().stream()
                .filter(log -> !replayed.contains(log) && !unreplayed.contains(log))
                .toList();
        boolean isNeeded = named.contains(journal) || !Collections.disjoint(logs.numbers(), unreplayed);
        boolean mayLackDirectory = !unseen.isEmpty() || (!logs.areAll() && !isNeeded);

        // A missing directory counts as gone only under the journal's catalog: a new one knows no earlier replicas.
        boolean isSameCatalog = logs.host() == 0 ? !starts.isEmpty() : logs.host() == host;
        boolean areGoneForGood = isComplete && isSameCatalog;
        if (mayLackDirectory && !areGoneForGood) {
            return Verdict.UNKNOWN;
        }
        return isNeeded ? Verdict.NEEDED : Verdict.UNNEEDED;
    }
}
