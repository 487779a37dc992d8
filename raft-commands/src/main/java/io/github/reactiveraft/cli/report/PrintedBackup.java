package io.github.reactiveraft.cli.report;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.cli.json.ClusterIdFields;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import org.jspecify.annotations.Nullable;

/**
 * A backup, as it is printed.
 *
 * @param local whether it was taken without a leader
 */
public record PrintedBackup(
        String file,
        String cluster,
        String group,
        long index,
        String logTime,
        long bytes,
        String sha256,
        @Nullable String clusterId,
        @Nullable String parentClusterId,
        boolean local) {

    public static final String LOCAL =
            "It was taken without a leader, so it may lack commands that were acknowledged before. After a restart, that can be all since the last snapshot; 'raft log unsafe-recover' keeps the whole log";

    public static PrintedBackup of(Backup file) {
        return of(file, file.byteCount(), Backups.clusterIdentity(file).orElse(null), Backups.isLocal(file));
    }

    public static PrintedBackup of(Backup backup, long byteCount, @Nullable ClusterIdentity identity, boolean isLocal) {
        return new PrintedBackup(
                backup.file().toString(),
                backup.cluster(),
                backup.group(),
                backup.index(),
                backup.logTime().toString(),
                byteCount,
                backup.checksum(),
                ClusterIdFields.id(identity),
                ClusterIdFields.parent(identity),
                isLocal);
    }

    public void printTo(ReportingCommand command) {
        command.print(
                this,
                (file.equals("-") ? "The backup" : file) + " is whole: cluster " + cluster + " up to index " + index
                        + " of " + logTime + ", " + bytes + " bytes"
                        + (clusterId == null ? "" : ", cluster id " + clusterId)
                        + (parentClusterId == null ? "" : " (restored or recovered from " + parentClusterId + ")")
                        + (local ? ". " + LOCAL : ""));
    }
}
