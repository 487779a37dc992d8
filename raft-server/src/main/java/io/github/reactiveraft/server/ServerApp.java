package io.github.reactiveraft.server;

import io.github.reactiveraft.cli.log.LogCommand;
import io.github.reactiveraft.cli.option.ShortUsageErrorHandler;
import io.github.reactiveraft.cli.option.VersionProvider;
import io.github.reactiveraft.cli.report.RestoreCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** {@code java -jar raft-server.jar}. */
@Command(
        name = "raft-server",
        description = "Serves locks, leader latches, maps, queues and the other recipes.",
        versionProvider = VersionProvider.class,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {DemoCommand.class, NodeCommand.class, RestoreCommand.class, LogCommand.class},
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "2:wrong options, or a port or file cannot be used",
            "3:the node had to stop",
            "130, 143:stopped by Ctrl-C or SIGTERM"
        })
public final class ServerApp {

    static final String DEFAULT_CLUSTER = "recipes";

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

    private ServerApp() {}

    /** Runs the command line and ends the process with its exit code. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ServerApp())
                .setParameterExceptionHandler(new ShortUsageErrorHandler())
                .execute(arguments));
    }
}
