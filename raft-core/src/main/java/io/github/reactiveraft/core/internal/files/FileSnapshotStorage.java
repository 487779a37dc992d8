package io.github.reactiveraft.core.internal.files;

import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.StorageException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A storage that also keeps snapshots of files, which share the files that they have in common. The image of such a
 * snapshot ends with the content of its files, and the offset of its receiver jumps over what is here already.
 */
public interface FileSnapshotStorage extends RewritableSnapshots {

    /** Where the storage is, if that is in a real file system. */
    Optional<Path> directory();

    /** Lets {@link #receive} take snapshots of files. Until then it refuses them, because nobody could restore them. */
    void acceptFiles();

    /** Like {@link #create(SnapshotMeta)}, for a snapshot of these files. */
    FileSnapshotWriter create(SnapshotMeta meta, FileManifest manifest);

    /** Makes the next start read all files of snapshots, which it otherwise only measures. Never fails. */
    void checkAtNextStart();

    /** The error of a node that meets a snapshot of files, and can neither open nor convert it. */
    static StorageException unreadable(SnapshotMeta snapshot) {
        return new StorageException(
                StorageException.Reason.VERSION,
                "The snapshot " + snapshot.lastIncluded()
                        + " consists of files, but this node's state machine takes only streams."
                        + " Start the node with the store that wrote it, or let it convert the files: for tables and"
                        + " recipes, add raft-rocksdb to its dependencies; otherwise see RaftServer.checkpointCodec",
                null);
    }
}
