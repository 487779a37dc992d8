package io.github.reactiveraft.cli;

import io.github.reactiveraft.cli.cluster.DiagnoseCommand;
import io.github.reactiveraft.cli.cluster.EraseCommand;
import io.github.reactiveraft.cli.cluster.MembersCommand;
import io.github.reactiveraft.cli.cluster.SnapshotCommand;
import io.github.reactiveraft.cli.cluster.StatusCommand;
import io.github.reactiveraft.cli.cluster.TransferCommand;
import io.github.reactiveraft.cli.cluster.VersionsCommand;
import io.github.reactiveraft.cli.hosts.GroupsCommand;
import io.github.reactiveraft.cli.hosts.HostsCommand;
import io.github.reactiveraft.cli.log.LogCommand;
import io.github.reactiveraft.cli.option.ShortUsageErrorHandler;
import io.github.reactiveraft.cli.option.VersionProvider;
import io.github.reactiveraft.cli.recipe.DelCommand;
import io.github.reactiveraft.cli.recipe.GetCommand;
import io.github.reactiveraft.cli.recipe.HoldersCommand;
import io.github.reactiveraft.cli.recipe.LockCommand;
import io.github.reactiveraft.cli.recipe.LsCommand;
import io.github.reactiveraft.cli.recipe.NamesCommand;
import io.github.reactiveraft.cli.recipe.PutCommand;
import io.github.reactiveraft.cli.recipe.RecipeCommand;
import io.github.reactiveraft.cli.recipe.RevokeCommand;
import io.github.reactiveraft.cli.recipe.SessionsCommand;
import io.github.reactiveraft.cli.recipe.WatchCommand;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.RestoreCommand;
import io.github.reactiveraft.cli.save.BackupCommand;
import io.github.reactiveraft.cli.save.VerifyBackupCommand;
import io.github.reactiveraft.cli.service.CallCommand;
import io.github.reactiveraft.cli.service.FailedCommand;
import io.github.reactiveraft.cli.service.ServiceStatusCommand;
import io.github.reactiveraft.cli.table.TableCommand;
import io.github.reactiveraft.cli.terminal.Terminal;
import io.github.reactiveraft.cli.ui.UiCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;

/** {@code java -jar raft.jar}. */
@Command(
        name = "raft",
        description =
                "Looks at a cluster and changes it, whatever its state machine is; calls services, and uses the locks"
                        + " and maps of the recipes.",
        versionProvider = VersionProvider.class,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            StatusCommand.class,
            DiagnoseCommand.class,
            UiCommand.class,
            MembersCommand.class,
            HostsCommand.class,
            GroupsCommand.class,
            TransferCommand.class,
            VersionsCommand.class,
            SnapshotCommand.class,
            EraseCommand.class,
            BackupCommand.class,
            VerifyBackupCommand.class,
            RestoreCommand.class,
            WatchCommand.class,
            CallCommand.class,
            TableCommand.class,
            ServiceStatusCommand.class,
            FailedCommand.class,
            NamesCommand.class,
            HoldersCommand.class,
            SessionsCommand.class,
            RevokeCommand.class,
            LockCommand.class,
            LsCommand.class,
            GetCommand.class,
            PutCommand.class,
            DelCommand.class,
            LogCommand.class,
            CompletionCommand.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done, or all is well",
            "1:refused, or something is wrong with the cluster or the data",
            "2:wrong options, or a file cannot be used",
            "3:no answer; a change may go on",
            "4:certificate or token is not accepted, or lacks the permission"
        })
public final class RaftApp extends Terminal {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("unused") // Read by the parser.
    private boolean isHelpWanted;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the release.")
    @SuppressWarnings("unused") // Read by the parser.
    private boolean isVersionWanted;

    private RaftApp() {
        // Not System.out: it hides that a pipe was closed.
        this(System.getenv(), System.in, new FileOutputStream(FileDescriptor.out));
    }

    RaftApp(Map<String, String> environment, InputStream in, OutputStream out) {
        super(environment, in, out);
    }

    /** Runs the command line and ends the process with its exit code. */
    public static void main(String[] arguments) {
        System.exit(new RaftApp().execute(new PrintWriter(System.err, true, StandardCharsets.UTF_8), arguments));
    }

    int execute(PrintWriter err, String... arguments) {
        CommandLine line = new CommandLine(this);
        IParameterExceptionHandler usual = new ShortUsageErrorHandler();
        // Otherwise a name, a value or an argument for another program that begins with @ would be read as a file.
        CommandLine named = arguments.length == 0 ? null : line.getSubcommands().get(arguments[0]);
        Object command = named == null ? null : named.getCommand();
        line.setExpandAtFiles(!(command instanceof RecipeCommand
                || command instanceof CallCommand
                || command instanceof TableCommand));
        // JSON is UTF-8 in every locale.
        int exitCode = line.setOut(new PrintWriter(out(), true, StandardCharsets.UTF_8))
                .setErr(err)
                .setParameterExceptionHandler((wrong, all) -> usual.handleParseException(withoutToken(wrong, all), all))
                .execute(arguments);
        Optional<IOException> loss = outputLoss();
        if (exitCode != ExitCodes.DONE || loss.isEmpty()) {
            return exitCode;
        }
        err.println("Cannot write the output: " + loss.get().getMessage());
        return ExitCodes.WRONG_USE;
    }

    /** The parser repeats what it does not know, which would be the token of somebody who guesses at the option. */
    private static ParameterException withoutToken(ParameterException wrong, String[] arguments) {
        return Stream.of(arguments).anyMatch(argument -> argument.matches("(?s)--token(=.*)?"))
                ? new ParameterException(
                        wrong.getCommandLine(), "Other users could see a token in the command line: use --token-file")
                : wrong;
    }
}
