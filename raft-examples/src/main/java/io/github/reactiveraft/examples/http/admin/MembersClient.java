package io.github.reactiveraft.examples.http.admin;

import io.github.reactiveraft.cli.report.TextTable;
import io.github.reactiveraft.examples.members.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Shows and changes the members through the HTTP server of a node. Blocks until it has the answer. */
final class MembersClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final JsonMapper JSON = new JsonMapper();
    private static final String DATA = "data: ";

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .build();
    private final Address server;

    MembersClient(Address server) {
        this.server = server;
    }

    /** It was not done, or nobody can tell. The message is one sentence for the user. */
    static final class Failure extends Exception {

        private static final long serialVersionUID = 1L;

        private final boolean refused;

        Failure(String message, boolean isRefused) {
            super(message);
            this.refused = isRefused;
        }

        /** Whether it is certain that nothing was changed. */
        boolean isRefused() {
            return refused;
        }
    }

    /** A line for each node, the change under way, and what is wrong. */
    List<String> show() throws Failure {
        JsonNode cluster = body(HttpRequest.newBuilder().GET(), "/cluster");
        TextTable table = new TextTable();
        cluster.path("nodes").forEach(node -> addRow(table, node));
        List<String> lines = new ArrayList<>(table.toString().lines().toList());
        JsonNode change = cluster.path("change");
        if (change.isObject()) {
            String learners = names(change.path("learners"));
            lines.add("changing to " + names(change.path("voters"))
                    + (learners.isEmpty() ? "" : ", learners " + learners) + ": "
                    + change.path("percent").asInt() + " % copied");
        }
        String sentence = cluster.path("diagnosis").path("sentence").asString("");
        if (!sentence.isEmpty()) {
            lines.add(sentence);
        }
        return lines;
    }

    private static void addRow(TextTable table, JsonNode node) {
        String vote = switch (node.path("vote").asString("")) {
            case "VOTER" -> "voter";
            case "LEARNER" -> "learner";
            case "NONE" -> "no member";
            default -> "";
        };
        boolean isReachable = node.path("reachable").asBoolean();
        String role = isReachable ? node.path("role").asString("").toLowerCase(Locale.ROOT) : "no answer";
        table.add(node.path("id").asString(""), vote, role, node.path("address").asString(""));
    }

    private static String names(JsonNode names) {
        return names.valueStream().map(name -> name.asString("")).collect(Collectors.joining(", "));
    }

    /** The steps that {@link #change} would take. */
    List<String> plan(String voters, @Nullable String learners) throws Failure {
        JsonNode plan = body(HttpRequest.newBuilder().GET(), "/cluster/members/plan" + query(voters, learners));
        return plan.path("steps")
                .valueStream()
                .map(step -> step.path("text").asString(""))
                .toList();
    }

    /** Changes the members, and returns when that is done; tells each step as it happens. */
    void change(String voters, @Nullable String learners, Consumer<String> steps) throws Failure {
        HttpRequest.Builder request = HttpRequest.newBuilder().PUT(BodyPublishers.noBody());
        try (Stream<String> lines = lines(request, "/cluster/members" + query(voters, learners))) {
            String event = "";
            for (Iterator<String> each = lines.iterator(); each.hasNext(); ) {
                String line = each.next();
                if (line.startsWith("event: ")) {
                    event = line.substring("event: ".length());
                } else if (line.startsWith(DATA) && event.equals("done")) {
                    return;
                } else if (line.startsWith(DATA)) {
                    JsonNode data = JSON.readTree(line.substring(DATA.length()));
                    if (event.equals("failed")) {
                        throw new Failure(data.path("message").asString(""), false);
                    }
                    steps.accept(data.path("text").asString(""));
                }
            }
        } catch (UncheckedIOException broken) {
            // Told below, like a stream that ends too early.
        }
        throw new Failure(
                server + " went away before the change was done. It goes on; run this again, on any node, to follow it",
                false);
    }

    private static String query(String voters, @Nullable String learners) {
        return "?set=" + URLEncoder.encode(voters, StandardCharsets.UTF_8)
                + (learners == null ? "" : "&learners=" + URLEncoder.encode(learners, StandardCharsets.UTF_8));
    }

    private JsonNode body(HttpRequest.Builder request, String target) throws Failure {
        try (Stream<String> lines = lines(request, target)) {
            return JSON.readTree(lines.collect(Collectors.joining()));
        } catch (JacksonException | UncheckedIOException noAnswer) {
            throw noNode();
        }
    }

    private Stream<String> lines(HttpRequest.Builder request, String target) throws Failure {
        HttpResponse<Stream<String>> response;
        try {
            URI uri = URI.create("http://" + server + target);
            response = http.send(request.uri(uri).build(), BodyHandlers.ofLines());
        } catch (IOException noAnswer) {
            throw noNode();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Failure("Interrupted", false);
        }
        if (response.statusCode() == 200) {
            return response.body();
        }
        throw refusal(response);
    }

    private Failure refusal(HttpResponse<Stream<String>> response) {
        try (Stream<String> lines = response.body()) {
            JsonNode problem = JSON.readTree(lines.collect(Collectors.joining()));
            return new Failure(problem.path("message").asString("Refused"), response.statusCode() < 500);
        } catch (JacksonException | UncheckedIOException noAnswer) {
            return noNode();
        }
    }

    private Failure noNode() {
        return new Failure("No node answers at " + server + ": name the --http of one that runs", false);
    }
}
