package io.github.reactiveraft.core.storage;

import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.spi.LogStorage;
import java.io.IOException;
import java.util.List;

/**
 * The files of a host. Tests replace them by simulated ones. The methods that can throw block; they are called on
 * several threads, but one at a time for each group.
 */
public interface HostStorage {
    /** The log of the catalog, not open yet. Its lock stands for all files of the host. */
    LogStorage catalogLog();

    /** Where the host keeps a copy of the catalog, in order to start its replicas without a leader. */
    Disk catalogCopy();

    /** The groups that have a directory. Called once, at the start. */
    List<GroupId> groups() throws IOException;

    /** The log of a group, not open yet. Opening it creates the directory. */
    LogStorage log(GroupId group);

    /**
     * Unless the group has a directory, takes the one into which a backup was restored for it. Fails if there is none.
     */
    void importGroup(GroupId group) throws IOException;

    /** Deletes the directory of a group, if there is one. A crash leaves all of it or nothing. */
    void delete(GroupId group) throws IOException;
}
