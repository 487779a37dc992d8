package io.github.reactiveraft.cli.recipe;

import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.TextTable;
import io.github.reactiveraft.cli.terminal.DisplayFormat;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.SessionInfo;
import picocli.CommandLine.Command;

@Command(name = "sessions", description = "Lists the clients that have a session for locks and other leases.")
public final class SessionsCommand extends RecipeCommand {

    @Override
    int run(Recipes recipes) {
        TextTable table = new TextTable("SESSION", "STATE", "HOLDS", "WAITS", "TIMEOUT", "OPENED", "CLIENT");
        for (SessionInfo info : recipes.admin().sessions().toIterable()) {
            PrintedSession line = PrintedSession.of(info);
            printRow(
                    line,
                    table,
                    line.session(),
                    line.revoked() ? "revoked" : "open",
                    line.held(),
                    line.waiting(),
                    DisplayFormat.time(info.timeout()),
                    line.openedAt(),
                    line.client());
        }
        printRows(table);
        return ExitCodes.DONE;
    }

    @Override
    boolean isSurvey() {
        return true;
    }
}
