package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.storage.HostStorage;

/** The files of a host that can keep a {@link HostJournal}. */
public interface JournalStorage extends HostStorage, JournalDirectories {

    /** Like {@link #log(GroupId)}, for a log that may use the journal. */
    LogStorage log(GroupId group, JournalAccess access);
}
