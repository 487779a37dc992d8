package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.storage.HostStorage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The files of a host that can keep a {@link HostJournal}. */
public interface JournalStorage extends HostStorage, JournalDirectories {

    /** Like {@link #log(GroupId)}, for a log that may use the journal. */
    LogStorage log(GroupId group, JournalAccess access);

    /**
     * All directories that may have data of a group, whatever their names are. Those that are gone are durably gone.
     *
     * @param known the replicas whose directories are left out
     */
    List<GroupDirectory> groupDirectories(Set<GroupId> known) throws IOException;

    /**
     * One of {@link #groupDirectories}.
     *
     * @param id present if the directory has the name under which the host keeps or deletes a replica
     * @param group the name of the group whose data it has; empty if that is not known
     */
    record GroupDirectory(String path, Optional<GroupId> id, String group) {}
}
