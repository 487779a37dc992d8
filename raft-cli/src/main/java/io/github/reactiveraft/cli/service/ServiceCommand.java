package io.github.reactiveraft.cli.service;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.ServiceSessions;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;
import tools.jackson.databind.util.RawValue;

/** Works with a running service, by the JSON protocol of docs/reference/protocol.md. */
public abstract class ServiceCommand extends ConnectedCommand {

    private static final ServiceMessage STATUS = ServiceMessage.of("{\"raft-status\":{}}");

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Set<RaftClient<?, ?, ?>> withSessions = ConcurrentHashMap.newKeySet();
    private boolean hasSeveral;
    private boolean mayLackOne;

    /** Does the work, and returns the exit code. */
    public interface Work {
        /** The status is the result of {@code raft-status}. */
        int run(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client, JsonText status);
    }

    /** Asks for the status first, so that no command goes to another state machine that would accept its bytes. */
    protected final int withService(Work work) {
        return withService(group(), work);
    }

    final int withService(String group, Work work) {
        return connected(
                group,
                ServiceMessage.codecs(),
                client -> endingSessions(List.of(client), () -> work.run(client, status(client))));
    }

    /**
     * Works with the group or the shards that --group names. Without that option, with all services of a cluster of
     * hosts.
     */
    final int withServices(ToIntFunction<String> work) {
        List<String> found = isGroupGiven()
                ? shardsOfGroup()
                : onHosts(hosts -> servicesIn(await(hosts.report())), RaftException.Rejected.class::isInstance)
                        .orElse(List.of());
        hasSeveral = found.size() > 1;
        int exitCode = withEach(found.isEmpty() ? List.of(group()) : found, group -> {
            if (hasSeveral) {
                tell("Group " + group);
            }
            return work.applyAsInt(group);
        });
        return Math.max(exitCode, mayLackOne ? ExitCodes.REFUSED : ExitCodes.DONE);
    }

    /** Works with all shards of the name in --group at once, in their order, or else with that one group. */
    protected final int withShards(
            ToIntFunction<List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>>> work) {
        List<String> names = shardsOfGroup();
        if (names.isEmpty()) {
            return withService((client, status) -> work.applyAsInt(List.of(client)));
        }
        Function<Hosts, Integer> withClients = hosts -> {
            HostClient connection = pinned(hosts).client();
            List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients = names.stream()
                    .map(name -> connection.group(name, ServiceMessage.codecs()))
                    .toList();
            clients.forEach(ServiceCommand::status);
            return endingSessions(clients, () -> work.applyAsInt(clients));
        };
        return onHosts(withClients, failure -> false).orElseThrow();
    }

    /** Sends a command, whose result the service will not keep when the work with this client is over. */
    protected final Mono<ServiceMessage> submit(
            RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client, ServiceMessage command) {
        endSessionLater(client);
        return client.submit(command);
    }

    /** For a client whose commands are sent by other code. */
    protected final void endSessionLater(RaftClient<?, ?, ?> client) {
        withSessions.add(client);
    }

    /** Does the work, and then ends the sessions of the clients that have sent commands. */
    private int endingSessions(
            List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients, IntSupplier work) {
        try {
            return work.getAsInt();
        } finally {
            ServiceSessions.end(clients.stream().filter(withSessions::remove).toList(), SharedSchedulers.timers())
                    .block();
        }
    }

    /** Adds the group to a JSON object, if the output has several. */
    final String ofGroup(String group, String object) {
        return hasSeveral ? object.substring(0, object.length() - 1) + ",\"group\":" + Json.line(group) + "}" : object;
    }

    private List<String> servicesIn(ClusterReport report) {
        Set<String> kinds = report.groups().stream()
                .filter(ClusterReport.Group::runsService)
                .map(ClusterReport.Group::kind)
                .collect(Collectors.toSet());
        report.groups().stream()
                .filter(group -> group.commitIndex() < 0
                        && !kinds.contains(group.kind())
                        && !group.name().equals(HostAdmin.CATALOG_GROUP))
                .filter(group -> report.groups().size() > 2)
                .findFirst()
                .ifPresent(group -> {
                    mayLackOne = true;
                    tell("This may not cover all services, because " + group.name()
                            + " has given no report: name each with --group");
                });
        return report.groups().stream()
                .filter(group -> kinds.contains(group.kind()))
                .map(ClusterReport.Group::name)
                .toList();
    }

    /** Throws {@link IllegalArgumentException} if the group runs no service. */
    protected static JsonText status(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        ServiceMessage answer =
                await(client.read(STATUS).onErrorMap(RaftException.Rejected.class, ServiceCommand::explained));
        try {
            JsonText status = new JsonText(answer.json()).field("result");
            status.field("schema").fields();
            return status;
        } catch (IllegalArgumentException foreign) {
            throw noService(foreign);
        }
    }

    /** The elements in force, from the status. */
    protected static Map<String, String> schemaOf(JsonText status) {
        Map<String, String> schema = new HashMap<>();
        status.field("schema").fields().forEach((element, text) -> schema.put(element, text.string()));
        return schema;
    }

    /** No service rejects the query, so the options lead to another state machine, or have a wrong cluster name. */
    private static RuntimeException explained(RaftException.Rejected rejected) {
        if (rejected instanceof RaftException.Denied) {
            return rejected;
        }
        return FailureReason.UNDECODABLE.isReasonOf(rejected) || FailureReason.QUERY_FAILED.isReasonOf(rejected)
                ? noService(rejected)
                : new IllegalArgumentException(rejected.getMessage(), rejected);
    }

    private static IllegalArgumentException noService(Throwable cause) {
        return new IllegalArgumentException(
                "This cluster does not run a service, but the recipes or another state machine. Check --cluster and"
                        + " --seeds, or RAFT_CLUSTER and RAFT_SEEDS; for the recipes, use 'raft ls' and 'raft put'",
                cause);
    }

    /**
     * Sends a request until its outcome is not "unavailable", or the pauses add up to the timeout.
     *
     * @param request is asked for each attempt, because a session would repeat the outcome of the same command
     */
    protected final Map.Entry<String, JsonText> send(Supplier<Mono<ServiceMessage>> request) {
        Map.Entry<String, JsonText> outcome = outcome(await(request.get()));
        for (long left = timeout().dividedBy(PAUSE);
                left > 0 && outcome.getKey().equals("unavailable");
                left--) {
            outcome = outcome(await(Mono.delay(PAUSE, SharedSchedulers.timers()).then(request.get())));
        }
        return outcome;
    }

    /** The one field of an answer, whose name says how the request has ended. */
    protected static Map.Entry<String, JsonText> outcome(ServiceMessage answer) {
        return new JsonText(answer.json()).fields().entrySet().iterator().next();
    }

    /** The result, or the exception for an outcome in which no handler has run. */
    protected static JsonText result(Map.Entry<String, JsonText> outcome) {
        JsonText value = outcome.getValue();
        return switch (outcome.getKey()) {
            case "result" -> value;
            case "rejected" -> throw new RaftException.Rejected(value.string(), null);
            case "unavailable" -> throw new RaftException.Unavailable(value.string());
            default ->
                throw new RaftException.OutcomeUnknown(
                        "This release of raft does not know the outcome '" + outcome.getKey() + "': " + value.text(),
                        null);
        };
    }

    /** The reason of the outcome "refused", for people. */
    static String describeRefusal(JsonText refused) {
        Map.Entry<String, JsonText> reason =
                refused.fields().entrySet().iterator().next();
        return reason.getKey().equals("raft-Message")
                ? reason.getValue().field("text").string()
                : reason.getKey() + " " + reason.getValue().text();
    }

    /** Prints the same with and without {@code --json}. */
    final void printJson(JsonText json) {
        print(new RawValue(json.text()), PrintableText.of(json.text()));
    }
}
