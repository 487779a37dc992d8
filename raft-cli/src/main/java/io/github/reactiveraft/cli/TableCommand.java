package io.github.reactiveraft.cli;

import picocli.CommandLine.Command;

/** The parent of the commands for a service's tables; does nothing by itself. */
@Command(
        name = "table",
        description = "Looks into the tables of a service.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = TableLsCommand.class)
final class TableCommand {}
