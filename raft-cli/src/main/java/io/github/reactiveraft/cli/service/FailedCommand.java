package io.github.reactiveraft.cli.service;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.terminal.ExactText;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.util.RawValue;

@Command(
        name = "failed",
        description = "Lists, retries or discards a service's failed work: timers, events of consumers,"
                + " and rows of migrations.")
public final class FailedCommand extends ServiceCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ID",
            converter = ExactText.class,
            description = "Only the work with this id.")
    private @Nullable String id;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            converter = ExactText.class,
            description = "Only the work whose id begins with this, such as timer/.")
    private @Nullable String prefix;

    @Option(names = "--retry", description = "Run it again.")
    private boolean isRetryWanted;

    @Option(names = "--discard", description = "Give it up for good.")
    private boolean isDiscardWanted;

    @Option(
            names = "--unsafe-overwrite",
            description = "With --retry: let a migration change rows that commands have written since it failed.")
    private boolean mayOverwrite;

    private record Work(String id, String since, String cause, String work) {}

    private record Handled(String id, boolean done, String message) {}

    @Override
    protected int run() {
        if (id != null && prefix != null) {
            throw new IllegalArgumentException("Give either an id or --prefix");
        }
        if (isRetryWanted && isDiscardWanted) {
            throw new IllegalArgumentException("Give either --retry or --discard");
        }
        if (mayOverwrite && !isRetryWanted) {
            throw new IllegalArgumentException("--unsafe-overwrite needs --retry");
        }
        boolean isChange = isRetryWanted || isDiscardWanted;
        // An empty prefix may come from a variable that is not set.
        if (isChange && id == null && (prefix == null || prefix.isEmpty())) {
            throw new IllegalArgumentException("--retry and --discard need an id, or a --prefix such as timer/");
        }
        return !isChange && id == null
                ? withServices(group -> handle(group, false))
                : withOneGroup(main -> handle(group(), isChange));
    }

    private int handle(String group, boolean isChange) {
        return withService(group, (client, status) -> {
            long count = 0;
            boolean isAllDone = true;
            List<Work> page = pageAfter("", client);
            while (!page.isEmpty() && (isChange || !isOutputClosed())) {
                for (Work work : page.stream().filter(this::isSelected).toList()) {
                    count++;
                    if (isChange) {
                        isAllDone &= change(work.id(), client);
                    } else {
                        print(
                                new RawValue(ofGroup(group, Json.line(work))),
                                PrintableText.of(
                                        String.join("  ", work.id(), work.since(), work.work(), work.cause())));
                    }
                }
                page = pageAfter(page.get(page.size() - 1).id(), client);
            }
            if (count == 0) {
                tell(id == null && prefix == null ? "There is no failed work" : "There is no such failed work");
            }
            return isAllDone && (count > 0 || id == null) ? ExitCodes.DONE : ExitCodes.REFUSED;
        });
    }

    private List<Work> pageAfter(String last, RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        return result(send(() -> client.read(request("raft-failed", "after", last)))).elements().stream()
                .map(work -> new Work(
                        work.field("id").string(),
                        Instant.ofEpochMilli(Long.parseLong(work.field("time").text()))
                                .toString(),
                        work.field("cause").string(),
                        work.field("work").string()))
                .toList();
    }

    private boolean isSelected(Work work) {
        return id == null
                ? prefix == null || work.id().startsWith(prefix)
                : work.id().equals(id);
    }

    /** Returns false if the work stays listed. */
    private boolean change(String work, RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        ServiceMessage command = mayOverwrite
                ? ServiceMessage.of(Json.line(Map.of("raft-retry", Map.of("id", work, "unsafeOverwrite", true))))
                : request(isRetryWanted ? "raft-retry" : "raft-discard", "id", work);
        Map.Entry<String, JsonText> outcome = send(() -> submit(client, command));
        boolean isDone = !outcome.getKey().equals("refused");
        String message;
        if (!isDone) {
            message = describeRefusal(outcome.getValue());
        } else if (result(outcome).text().equals("true")) {
            message = isRetryWanted ? "retried" : "discarded";
        } else {
            message = "no longer listed";
        }
        print(new Handled(work, isDone, message), PrintableText.of(work + "  " + message));
        return isDone;
    }

    private static ServiceMessage request(String name, String field, String value) {
        return ServiceMessage.of(Json.line(Map.of(name, Map.of(field, value))));
    }
}
