package io.github.reactiveraft.core.backup;

import java.nio.file.Path;
import java.time.Instant;

/**
 * A backup file that was verified.
 *
 * @param cluster the name of the cluster that it is for
 * @param group the name of the consensus group
 * @param index the last log index that it contains
 * @param logTime the log time of that entry; if the cluster was idle, this is earlier than the time at which the backup
 *     was taken
 * @param byteCount the length of the file
 * @param checksum the SHA-256 at the end of the file, of all bytes before it, in hexadecimal
 */
public record Backup(
        Path file, String cluster, String group, long index, Instant logTime, long byteCount, String checksum) {

    /** The same backup, to be restored under other names, for example in a test restore. The file is not changed. */
    public Backup forCluster(String otherCluster, String otherGroup) {
        return new Backup(file, otherCluster, otherGroup, index, logTime, byteCount, checksum);
    }
}
