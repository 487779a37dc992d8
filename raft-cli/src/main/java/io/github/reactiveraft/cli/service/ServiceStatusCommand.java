package io.github.reactiveraft.cli.service;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.TextTable;
import io.github.reactiveraft.cli.terminal.DisplayFormat;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "service",
        description = "Shows a service's commands and queries, its quota, its consumers' backlog, its failed work,"
                + " and what an upgrade has still to do.")
public final class ServiceStatusCommand extends ServiceCommand {

    private static final String COMMAND = "command ";
    private static final double MIB = 1 << 20;

    @Option(names = "--schema", description = "List the schema in force instead: all types, fields and tables.")
    private boolean isSchemaWanted;

    @Option(
            names = "--unsafe-drop",
            paramLabel = "ELEMENT",
            description =
                    "First delete for good what is kept for a release that was rolled back: 'table NAME', 'consumer NAME', or the timers of 'command NAME'.")
    private @Nullable String dropped;

    @Option(
            names = "--resume",
            description =
                    "First let the timers, expiry and consumers of a service run that was restored with --paused.")
    private boolean isResumeWanted;

    private record Element(String element, String description) {}

    @Override
    protected int run() {
        ToIntFunction<String> work = group -> {
            int exitCode = dropped == null ? ExitCodes.DONE : drop(group, dropped);
            if (isResumeWanted) {
                resume(group);
            }
            show(group);
            return exitCode;
        };
        // Without --group, a change goes only to the main group, whereas the status covers all services.
        return (dropped == null && !isResumeWanted) || isGroupGiven()
                ? withServices(work)
                : withOneGroup(main -> work.applyAsInt(group()));
    }

    private int drop(String group, String element) {
        ServiceMessage command = ServiceMessage.of(Json.line(Map.of("raft-drop", Map.of("element", element))));
        return withService(group, (client, status) -> {
            Map.Entry<String, JsonText> outcome;
            do {
                outcome = send(() -> submit(client, command));
                if (outcome.getKey().equals("refused")) {
                    tell(PrintableText.of(describeRefusal(outcome.getValue())));
                    return ExitCodes.REFUSED;
                }
            } while (!result(outcome).text().equals("true"));
            tell(PrintableText.of("Dropped " + element));
            return ExitCodes.DONE;
        });
    }

    private void resume(String group) {
        withService(group, (client, status) -> {
            // If the member does not know this command, it cannot run a paused service, so this one is not paused.
            JsonText wasPaused = result(send(() -> submit(client, Signature.message(new BuiltIn.Resume()))
                    .onErrorReturn(
                            FailureReason.UNKNOWN_BUILT_IN::isReasonOf, ServiceMessage.of("{\"result\":false}"))));
            tell(
                    wasPaused.text().equals("true")
                            ? "Resumed: timers, expiry and consumers run now"
                            : "It is not paused");
            return ExitCodes.DONE;
        });
    }

    private void show(String group) {
        withService(group, (client, status) -> {
            if (isSchemaWanted) {
                printSchema(status);
            } else if (isJsonWanted()) {
                printJson(new JsonText(ofGroup(group, status.text())));
            } else {
                TextTable lines = summary(status);
                client.admin()
                        .memberStatuses()
                        .onErrorComplete(RaftException.class)
                        .blockOptional()
                        .map(members -> reportOf(client, members))
                        .ifPresent(report -> {
                            report.groups().get(0).figuresOf("bytes").entrySet().stream()
                                    .filter(part -> part.getValue() > 0)
                                    .sorted(Map.Entry.<String, Long>comparingByValue()
                                            .reversed())
                                    .forEach(part -> lines.add(
                                            "Uses", ClusterReport.size(part.getValue()) + " for " + part.getKey()));
                        });
                printRows(lines);
            }
            return ExitCodes.DONE;
        });
    }

    private void printSchema(JsonText status) {
        TextTable lines = new TextTable("ELEMENT", "DESCRIPTION");
        status.field("schema")
                .fields()
                .forEach((name, text) -> printRow(new Element(name, text.string()), lines, name, text.string()));
        printRows(lines);
    }

    private static TextTable summary(JsonText status) {
        TextTable lines = new TextTable(
                "Service", DisplayFormat.name(status.field("service").string()));
        JsonText shard = status.field("schema").fields().get("raft-shard");
        if (shard != null && !shard.string().startsWith("all")) {
            lines.add("Shard", shard.string());
        }
        lines.add("Revision", status.field("revision").text());
        lines.add("Commands", listed(commands(status)));
        lines.add("Queries", listed(strings(status.field("queries"))));
        lines.add(
                "Quota",
                String.format(
                        Locale.ROOT,
                        "%.1f MiB of %.1f MiB",
                        Long.parseLong(status.field("usedBytes").text()) / MIB,
                        Long.parseLong(status.field("quotaBytes").text()) / MIB));
        lines.add("Timers", status.field("timers").text());
        status.field("consumers")
                .fields()
                .forEach((name, waiting) -> lines.add("Consumer", name + ": " + waiting.text() + " waiting"));
        JsonText failed = status.fields().get("failed");
        lines.add("Failed", failed == null ? "0" : failed.text() + "; see 'raft failed'");
        JsonText from = status.fields().get("handlersMayChangeFrom");
        lines.add("Handlers", from == null ? "must not change yet" : "may change from index " + from.text());
        List<String> pending = strings(status.field("pending"));
        (pending.isEmpty() ? List.of("nothing") : pending).forEach(step -> lines.add("Pending", step));
        JsonText warnings = status.fields().get("warnings");
        if (warnings != null && warnings.text().startsWith("[")) {
            strings(warnings).forEach(warning -> lines.add("Warning", warning));
        }
        return lines;
    }

    private static String listed(List<String> names) {
        return names.isEmpty() ? "-" : String.join(", ", names);
    }

    /** The names of the commands that are in force. */
    static List<String> commands(JsonText status) {
        return status.field("schema").fields().keySet().stream()
                .filter(element -> element.startsWith(COMMAND))
                .map(element -> element.substring(COMMAND.length()))
                .toList();
    }

    static List<String> strings(JsonText array) {
        return array.elements().stream().map(JsonText::string).toList();
    }
}
