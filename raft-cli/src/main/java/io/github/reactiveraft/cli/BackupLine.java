package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.cli.json.ClusterIds;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import org.jspecify.annotations.Nullable;

/** A backup file, as it is printed. */
record BackupLine(
        String file,
        String cluster,
        String group,
        long index,
        String logTime,
        long bytes,
        String sha256,
        @Nullable String clusterId,
        @Nullable String parentClusterId) {

    static void print(Backup backup, ReportingCommand command) {
        ClusterIdentity identity = Backups.clusterIdentity(backup).orElse(null);
        BackupLine line = new BackupLine(
                backup.file().toString(),
                backup.cluster(),
                backup.group(),
                backup.index(),
                backup.logTime().toString(),
                backup.byteCount(),
                backup.checksum(),
                ClusterIds.id(identity),
                ClusterIds.parent(identity));
        command.print(
                line,
                line.file + " is whole: cluster " + line.cluster + " up to index " + line.index + " of " + line.logTime
                        + ", " + line.bytes + " bytes" + (identity == null ? "" : ", cluster id " + identity));
    }
}
