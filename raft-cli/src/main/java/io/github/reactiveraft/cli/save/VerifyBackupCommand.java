package io.github.reactiveraft.cli.save;

import io.github.reactiveraft.cli.backup.BackupManifest;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.PrintedBackup;
import io.github.reactiveraft.cli.report.ReportingCommand;
import io.github.reactiveraft.cli.terminal.Terminal;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "verify-backup", description = "Reads a whole backup, and says what it holds.")
public final class VerifyBackupCommand extends ReportingCommand {

    @Parameters(
            paramLabel = "FILE",
            description = "The backup, or a directory from 'raft groups backup'; - for standard input.")
    private Path file = Path.of("");

    @Override
    protected int run() {
        if (file.equals(PIPE)) {
            PipedBackupVerifier.verify(
                            program(Terminal.class).in(), OutputStream.nullOutputStream(), progress("Verifying"))
                    .printTo(this);
        } else if (Files.isDirectory(file)) {
            verifyGroups();
        } else {
            PrintedBackup.of(verify(file)).printTo(this);
        }
        return ExitCodes.DONE;
    }

    private void verifyGroups() {
        try {
            BackupManifest manifest = BackupManifest.read(file);
            for (BackupManifest.Group group : manifest.groups()) {
                manifest.verified(file, group, this::verify)
                        .forEach(shard -> PrintedBackup.of(shard).printTo(this));
                BackupManifest.warningOf(file, group.name()).ifPresent(this::tell);
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read " + file + ": " + unreadable, unreadable);
        }
    }

    private Backup verify(Path backup) {
        return Backups.verify(backup, progress("Verifying"));
    }
}
