package io.github.reactiveraft.examples.counter.cli;

import io.github.reactiveraft.cli.option.ShortUsageErrorHandler;
import io.github.reactiveraft.cli.option.VersionProvider;
import io.github.reactiveraft.examples.counter.log.LogCommand;
import io.github.reactiveraft.examples.http.admin.MembersCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * {@code java -jar counter.jar}. Exit codes: 0 for a normal end, 2 if it could not start (wrong options, a port in use,
 * a directory in use or of another node), 3 if a node had to stop, 143 and 130 after a clean shutdown by a signal. The
 * {@code log} tools: 0 if a node can start from the directory, 1 if it is damaged, 2 if it cannot be read.
 * {@code members}: 0 if it was done, 1 if it was refused, 2 if no node answers or the end of a change was not seen.
 */
@Command(
        name = "counter",
        description = "A replicated, durable counter with an HTTP API.",
        versionProvider = VersionProvider.class,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {DemoCommand.class, HostsCommand.class, NodeCommand.class, MembersCommand.class, LogCommand.class
        })
public final class CounterApp {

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

    CounterApp() {}

    /** Runs the command line and ends the process with its exit code. */
    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new CounterApp()).setParameterExceptionHandler(new ShortUsageErrorHandler());
    }
}
