package io.github.reactiveraft.cli;

import io.github.reactiveraft.core.Backups;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "verify-backup", description = "Reads a whole backup, and says what it holds.")
final class VerifyBackupCommand extends ReportingCommand {

    @Parameters(paramLabel = "FILE", description = "The backup.")
    private Path file = Path.of("");

    @Override
    int run() {
        BackupLine.print(Backups.verify(file, progress("Verifying")), this);
        return RaftApp.DONE;
    }
}
