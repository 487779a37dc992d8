package io.github.reactiveraft.cli.service;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.terminal.ExactText;
import io.github.reactiveraft.cli.terminal.Terminal;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.util.RawValue;

@Command(
        name = "call",
        description = "Sends a command or a query to a service, and prints its result as JSON.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:the handler has refused it",
            "2:wrong options, malformed JSON, or the cluster runs no service",
            "3:no answer; nothing was changed",
            "4:certificate or token is not accepted, or lacks the permission",
            "5:rejected before it ran: unknown name, wrong fields, or invalid",
            "6:the handler has failed; nothing was changed",
            "7:the outcome is unknown; the command may have run"
        })
public final class CallCommand extends ServiceCommand {

    private static final int REJECTED = 5;
    private static final int HANDLER_FAILED = 6;
    private static final int OUTCOME_UNKNOWN = 7;

    private static final Set<String> BUILT_IN_QUERIES =
            Set.of("raft-status", "raft-head", "raft-rows", "raft-backlog", "raft-waiting", "raft-failed");

    @Parameters(
            index = "0",
            paramLabel = "NAME",
            converter = ExactText.class,
            description = "The command or the query; 'raft service' lists them.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "JSON",
            converter = ExactText.class,
            description = "Its fields, as an object (default: {}); - for standard input.")
    private @Nullable String json;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Read the fields from this file, in UTF-8 or UTF-16.")
    private @Nullable Path file;

    @Option(
            names = "--idempotency-key",
            paramLabel = "KEY",
            converter = ExactText.class,
            description =
                    "Run the command once for this key of 1 to 255 characters; a repetition gets the first outcome.")
    private @Nullable String key;

    private record Refused(String error, String message, String type, RawValue reason) {}

    private record Failed(String error, String message) {}

    @Override
    protected int run() {
        String request = "{" + Json.line(name) + ":" + fields() + "}";
        List<String> shards = shardsOfGroup();
        return withService(shards.isEmpty() ? group() : shards.get(0), (client, status) -> {
            try {
                return shards.isEmpty() ? callGroup(request, client, status) : route(request, client, shards);
            } catch (RaftException.Denied denied) {
                throw denied;
            } catch (RaftException.Rejected rejected) {
                report(rejected, "Rejected: " + rejected.getMessage());
                return REJECTED;
            } catch (RaftException failure) {
                if (failure.isDefinitelyNotDone()) {
                    throw failure;
                }
                String advice = key == null ? "check before you repeat it" : "repeat it only with the same key";
                report(failure, "The command may have run, so " + advice + ": " + failure.getMessage());
                return OUTCOME_UNKNOWN;
            }
        });
    }

    private int callGroup(
            String request, RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client, JsonText status) {
        int exitCode = show(call(request, client, status));
        JsonText shard = status.field("schema").fields().get("raft-shard");
        if (exitCode == ExitCodes.DONE
                && shard != null
                && !shard.string().startsWith("all")
                && isQuery(status)
                && !hasShardKey(request, client)) {
            tell("This is only the part of shard " + shard.string()
                    + ". For all parts, give --group the name that the shards share");
        }
        return exitCode;
    }

    /** False also if the members are too old to tell. */
    private boolean hasShardKey(String request, RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        Map.Entry<String, JsonText> shard = shardOf(request, client);
        return shard.getKey().equals("result") && !shard.getValue().text().equals("null");
    }

    private Map.Entry<String, JsonText> shardOf(
            String request, RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        return send(() -> client.read(ServiceMessage.of("{\"raft-shard\":{\"request\":" + Json.line(request) + "}}")));
    }

    /** Only the service's own client can merge the answers to a query without a shard key. */
    private int route(
            String request, RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> any, List<String> shards) {
        String owner = result(shardOf(request, any)).text();
        if (!owner.equals("null")) {
            return withService(
                    shards.get(Integer.parseInt(owner)), (client, status) -> show(call(request, client, status)));
        }
        StringJoiner parts = new StringJoiner(",", "{", "}");
        for (String shard : shards) {
            int exitCode = withService(shard, (client, status) -> {
                Map.Entry<String, JsonText> outcome = call(request, client, status);
                parts.add(Json.line(shard) + ":" + outcome.getValue().text());
                return outcome.getKey().equals("result") ? ExitCodes.DONE : show(outcome);
            });
            if (exitCode != ExitCodes.DONE) {
                return exitCode;
            }
        }
        tell(name + " has no shard key, so this is the part of each shard");
        printJson(new JsonText(parts.toString()));
        return ExitCodes.DONE;
    }

    private boolean isQuery(JsonText status) {
        return BUILT_IN_QUERIES.contains(name)
                || ServiceStatusCommand.strings(status.field("queries")).contains(name);
    }

    /** They are checked here, so that an error has the line and the column of the user's own text. */
    private String fields() {
        if (json != null && file != null) {
            throw new IllegalArgumentException("Give the JSON either as an argument or with --file, not both");
        }
        if (file != null || "-".equals(json)) {
            String text = read(file == null ? PIPE : file);
            new JsonText(text).fields();
            return text;
        }
        String text = json == null ? "{}" : json;
        try {
            new JsonText(text).fields();
            return text;
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    malformed.getMessage() + ". To read a file, or if your shell removes quotes, use --file",
                    malformed);
        }
    }

    private String read(Path source) {
        try (InputStream in = source.equals(PIPE) ? program(Terminal.class).in() : Files.newInputStream(source)) {
            byte[] bytes = in.readNBytes(RaftLimits.MOST_ENTRY_BYTES + 1);
            if (bytes.length > RaftLimits.MOST_ENTRY_BYTES) {
                throw new IllegalArgumentException("The JSON may take at most 16 MiB");
            }
            return TextFiles.decodeExactly(bytes);
        } catch (NoSuchFileException missing) {
            throw new UncheckedIOException("There is no file " + source, missing);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read " + source + ": " + unreadable, unreadable);
        }
    }

    private Map.Entry<String, JsonText> call(
            String request, RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client, JsonText status) {
        List<String> queries = ServiceStatusCommand.strings(status.field("queries"));
        if (isQuery(status)) {
            if (key != null) {
                throw new IllegalArgumentException("--idempotency-key is for commands, but " + name + " is a query");
            }
            return send(() -> client.read(ServiceMessage.of(request)));
        }
        List<String> commands = ServiceStatusCommand.commands(status);
        // The leader says when a command of the next release can be sent.
        if (commands.contains(name)
                || ServiceStatusCommand.strings(status.field("pending")).contains("add command " + name)) {
            String command = key == null
                    ? request
                    : "{\"raft-once\":{\"key\":" + Json.line(key) + ",\"command\":" + request + "}}";
            return send(() -> submit(client, ServiceMessage.of(command)));
        }
        throw new RaftException.Rejected(
                "The service " + status.field("service").string() + " has no command or query '" + name + "', only "
                        + Stream.concat(commands.stream(), queries.stream()).toList(),
                null);
    }

    private int show(Map.Entry<String, JsonText> outcome) {
        if (outcome.getKey().equals("refused")) {
            Map.Entry<String, JsonText> reason =
                    outcome.getValue().fields().entrySet().iterator().next();
            String type = reason.getKey();
            JsonText fields = reason.getValue();
            String message = "Refused: " + describeRefusal(outcome.getValue());
            return fail(new Refused("Refusal", message, type, new RawValue(fields.text())), message, ExitCodes.REFUSED);
        } else if (outcome.getKey().equals("failed")) {
            String message = outcome.getValue().string();
            return fail(new Failed("HandlerException", message), message, HANDLER_FAILED);
        }
        printJson(result(outcome));
        return ExitCodes.DONE;
    }

    private int fail(Record failure, String message, int exitCode) {
        if (isJsonWanted()) {
            print(failure, PrintableText.of(message));
        }
        tell(message);
        return exitCode;
    }
}
