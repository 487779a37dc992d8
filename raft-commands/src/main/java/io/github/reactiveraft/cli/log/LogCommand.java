package io.github.reactiveraft.cli.log;

import picocli.CommandLine.Command;

/** The parent of the tools for a node's log; does nothing by itself. */
@Command(
        name = "log",
        description = "Looks into the directories of nodes that are not running.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            VerifyCommand.class,
            DumpCommand.class,
            CompactCommand.class,
            UnsafeRecoverCommand.class,
            UnsafeRecoverHostCommand.class
        })
public final class LogCommand {

    LogCommand() {}
}
