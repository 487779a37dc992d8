package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.util.List;

/** Where a {@link HostJournal} keeps its files, and where the logs are that may need them. */
public interface JournalDirectories {

    Disk journalDirectory();

    /** The length of a journal file, a power of two. */
    int journalBytes();

    /** All directories that may have a {@link JournalMark}. */
    List<Disk> replicaDirectories() throws IOException;
}
