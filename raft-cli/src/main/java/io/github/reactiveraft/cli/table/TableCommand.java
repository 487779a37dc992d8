package io.github.reactiveraft.cli.table;

import picocli.CommandLine.Command;

/** The parent of the commands for a service's tables; does nothing by itself. */
@Command(
        name = "table",
        description = "Lists, exports and imports the rows of a service.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {TableLsCommand.class, TableExportCommand.class, TableImportCommand.class})
public final class TableCommand {}
