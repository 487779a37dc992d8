package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import java.io.IOException;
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
     */
    record Logs(Set<Long> numbers, boolean areAll) {}

    /**
     * Reads the directories. Blocks.
     *
     * @param doAllServe whether each replica of the host is a ready member of its group. Any other directory then
     *     belongs to a replica that was deleted or replaced
     */
    JournalEvidence(List<Disk> directories, boolean doAllServe) {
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
                unreplayed.add(JournalMark.logOf(start));
                replayed.add(JournalMark.logBefore(start));
            });
        }
    }

    Verdict judge(String journal, Logs logs) {
        boolean areAllSeen = logs.areAll()
                && logs.numbers().stream().allMatch(log -> replayed.contains(log) || unreplayed.contains(log));
        if (!areAllSeen && !isComplete) {
            return Verdict.UNKNOWN;
        }
        return named.contains(journal) || !Collections.disjoint(logs.numbers(), unreplayed)
                ? Verdict.NEEDED
                : Verdict.UNNEEDED;
    }
}
