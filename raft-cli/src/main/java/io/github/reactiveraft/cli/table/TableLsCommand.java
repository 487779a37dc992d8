package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.TextTable;
import io.github.reactiveraft.cli.service.JsonText;
import io.github.reactiveraft.cli.service.ServiceCommand;
import io.github.reactiveraft.cli.terminal.ExactText;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.util.RawValue;

@Command(name = "ls", description = "Lists the rows of a table; without a table, the tables and their sizes.")
final class TableLsCommand extends ServiceCommand {

    private static final int PAGE_ROWS = 1_000;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TABLE",
            converter = ExactText.class,
            description = "The table's name.")
    private @Nullable String table;

    @Parameters(
            index = "1..*",
            paramLabel = "PART",
            converter = ExactText.class,
            description = "Only the rows whose keys have these first parts.")
    private List<String> parts = new ArrayList<>();

    @Option(
            names = "--prefix",
            paramLabel = "JSON",
            converter = ExactText.class,
            description = "The first parts as a JSON array instead, for parts that are records.")
    private @Nullable String prefix;

    @Option(names = "--limit", paramLabel = "N", description = "Print at most so many rows (default: all).")
    private @Nullable Long limit;

    @Option(names = "--from", paramLabel = "CURSOR", description = "Continue a listing that --limit has ended.")
    private @Nullable String from;

    private record Size(String table, long rows) {}

    private record GetRows(
            String table, String prefix, @Nullable String from, long limit) {}

    @Override
    protected int run() {
        String name = table;
        if (name == null) {
            if (prefix != null || limit != null || from != null) {
                throw new IllegalArgumentException("--prefix, --limit and --from need the name of a table");
            }
            return withService((client, status) -> listTables(status));
        }
        if (limit != null && limit < 1) {
            throw new IllegalArgumentException("--limit takes 1 or more, but is " + limit);
        }
        if (prefix != null && !parts.isEmpty()) {
            throw new IllegalArgumentException("Give the parts of the key either as arguments or with --prefix");
        }
        // A service also reads numbers and booleans from strings.
        JsonText start = new JsonText(prefix == null ? Json.line(parts) : prefix);
        // Malformed JSON is reported before anything is sent.
        start.elements();
        return withService((client, status) -> listRows(client, name, start, completion(name, status)));
    }

    private int listTables(JsonText status) {
        TextTable lines = new TextTable("TABLE", "ROWS", "TYPE");
        Map<String, JsonText> schema = status.field("schema").fields();
        status.field("tables").fields().forEach((name, rows) -> {
            JsonText type = schema.get("table " + name);
            printRow(
                    new Size(name, Long.parseLong(rows.text())),
                    lines,
                    name,
                    rows.text(),
                    type == null ? "pending" : type.string());
        });
        printRows(lines);
        return ExitCodes.DONE;
    }

    /** The status does not describe a table that is not in force yet, so its rows stay as they are stored. */
    private static UnaryOperator<String> completion(String name, JsonText status) {
        Map<String, String> schema = schemaOf(status);
        if (!TableShape.isIn(schema, name)) {
            return UnaryOperator.identity();
        }
        TableShape shape = TableShape.of(name, schema, Set.of());
        return stored -> shape.complete(stored.getBytes(UTF_8))
                .map(json -> new String(json, UTF_8))
                .orElse(stored);
    }

    private int listRows(
            RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client,
            String name,
            JsonText start,
            UnaryOperator<String> withDefaults) {
        long most = limit == null ? Long.MAX_VALUE : limit;
        long count = 0;
        String next = from;
        do {
            GetRows query = new GetRows(name, start.text(), next, Math.min(PAGE_ROWS, most - count));
            JsonText page = result(send(() -> client.read(ServiceMessage.of(Json.line(Map.of("raft-rows", query))))));
            for (JsonText row : page.field("rows").elements()) {
                String key = row.field("key").text();
                String value = withDefaults.apply(row.field("value").text());
                print(
                        new RawValue("{\"key\":" + key + ",\"value\":" + value + "}"),
                        PrintableText.of(key + " " + value));
                count++;
            }
            JsonText cursor = page.fields().get("next");
            next = cursor == null ? null : cursor.string();
        } while (next != null && count < most && !isOutputClosed());
        if (count == 0) {
            tell("The table " + name + " has no "
                    + (start.elements().isEmpty() ? "such rows" : "rows whose first parts equal " + start.text()));
        } else if (next != null && count == most) {
            tell("More rows follow: repeat the command with --from " + next);
        }
        return ExitCodes.DONE;
    }
}
