package io.github.reactiveraft.cli.recipe;

import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.ReportingCommand;
import io.github.reactiveraft.cli.report.TextTable;
import io.github.reactiveraft.cli.terminal.DisplayFormat;
import io.github.reactiveraft.cli.terminal.ExactText;
import io.github.reactiveraft.recipes.NameInfo;
import io.github.reactiveraft.recipes.RecipeUsage;
import io.github.reactiveraft.recipes.Recipes;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import reactor.core.publisher.Flux;

@Command(name = "names", description = "Lists the locks, maps, queues and other recipes that are in use.")
public final class NamesCommand extends RecipeCommand {

    private static final double MIB = 1 << 20;

    @Parameters(
            arity = "0..1",
            paramLabel = "PREFIX",
            converter = ExactText.class,
            description = "Only the names that start with this.")
    private String prefix = "";

    @Option(names = "--kind", paramLabel = "KIND", description = "Only this kind, such as lock or map.")
    private @Nullable String kind;

    private record Row(String kind, String name, long entries, long bytes) {}

    @Override
    int run(Recipes recipes) {
        return show(
                kind == null ? recipes.admin().names(prefix) : recipes.admin().names(kind, prefix), recipes, this);
    }

    static int show(Flux<NameInfo> names, Recipes recipes, ReportingCommand command) {
        TextTable table = new TextTable("KIND", "NAME", "ENTRIES", "BYTES");
        for (NameInfo info : names.toIterable()) {
            Row row = new Row(info.name().kind(), info.name().name(), info.entryCount(), info.byteCount());
            command.printRow(row, table, row.kind(), DisplayFormat.name(row.name()), row.entries(), row.bytes());
        }
        command.printRows(table);
        RecipeUsage usage = await(recipes.admin().usage());
        command.tell(String.format(
                Locale.ROOT,
                "All recipes use %.1f MiB of their quota of %.0f MiB",
                usage.usedBytes() / MIB,
                usage.quotaBytes() / MIB));
        return ExitCodes.DONE;
    }

    @Override
    boolean isSurvey() {
        return true;
    }
}
