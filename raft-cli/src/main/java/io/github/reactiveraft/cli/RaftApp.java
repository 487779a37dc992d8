package io.github.reactiveraft.cli;

import io.github.reactiveraft.cli.log.LogCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** {@code java -jar raft.jar}. */
@Command(
        name = "raft",
        description = "Looks at a cluster and changes it, whatever its state machine is.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            StatusCommand.class,
            DiagnoseCommand.class,
            MembersCommand.class,
            TransferCommand.class,
            VersionsCommand.class,
            SnapshotCommand.class,
            BackupCommand.class,
            VerifyBackupCommand.class,
            RestoreCommand.class,
            WatchCommand.class,
            LogCommand.class,
            CompletionCommand.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done, or all is well",
            "1:refused, or something is wrong with the cluster or the data",
            "2:wrong options, or a file cannot be used",
            "3:no answer; a change may go on",
            "4:certificate or token is not accepted, or lacks the right"
        })
public final class RaftApp {

    static final int DONE = 0;
    static final int REFUSED = 1;
    static final int WRONG_USE = 2;
    static final int NO_ANSWER = 3;
    static final int DENIED = 4;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("unused") // Read by the parser.
    private boolean isHelpWanted;

    private RaftApp() {}

    /** Runs the command line and ends the process with its exit code. */
    public static void main(String[] arguments) {
        // Not System.out: it hides that a pipe was closed, and JSON is UTF-8 in every locale.
        PrintWriter out = new PrintWriter(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        System.exit(commandLine().setOut(out).execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new RaftApp());
    }
}
