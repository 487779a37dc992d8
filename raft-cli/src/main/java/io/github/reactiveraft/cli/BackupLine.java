package io.github.reactiveraft.cli;

import io.github.reactiveraft.core.backup.Backup;

/** A backup file, as it is printed. */
record BackupLine(String file, String cluster, String group, long index, String logTime, long bytes, String sha256) {

    static void print(Backup backup, ReportingCommand command) {
        BackupLine line = new BackupLine(
                backup.file().toString(),
                backup.cluster(),
                backup.group(),
                backup.index(),
                backup.logTime().toString(),
                backup.byteCount(),
                backup.checksum());
        command.print(
                line,
                line.file + " is whole: cluster " + line.cluster + " up to index " + line.index + " of " + line.logTime
                        + ", " + line.bytes + " bytes");
    }
}
