package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.UnfinishedChange;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Positive;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A service behind a real web server. A start takes seconds, so each kind of server gets only one. */
class ServiceWebTest extends ApplicationFixture {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private String base = "";

    record Checked(@Positive int count) implements Command<Integer> {}

    @RestController
    record Routes(ServiceClient stock, ServerSentEvents events) {

        // snippet: add
        @PostMapping("/add")
        Mono<Integer> add(@RequestBody Stock.Add add) {
            return stock.submit(add);
        }
        // end

        @PostMapping("/add-all")
        Mono<Integer> addAll(@RequestBody Flux<Stock.Add> adds) {
            return adds.concatMap(stock::submit).last();
        }

        @PostMapping("/items")
        Mono<Integer> items(@RequestBody Stock.Items items) {
            return stock.read(items);
        }

        @PostMapping("/checked")
        Mono<Integer> checked(@Valid @RequestBody Checked checked) {
            return Mono.just(checked.count());
        }

        // snippet: live
        @GetMapping("/live")
        Flux<ServerSentEvent<String>> live(@RequestHeader HttpHeaders headers) {
            return events.follow(Stock.COUNTS, Range.all().startingWith("t"), headers);
        }
        // end

        @PostMapping("/unfinished/{how}")
        Mono<Void> unfinished(@PathVariable String how) {
            return Mono.error(UnfinishedChange.markEvenRefusal(
                    how.equals("denied")
                            ? new RaftException.Denied(RaftException.Denied.Reason.INVALID_TOKEN, "secret")
                            : new RaftException.Unavailable("secret")));
        }

        @PostMapping("/fail/{how}")
        void fail(@PathVariable String how) {
            throw requireNonNull(Map.<String, RuntimeException>of(
                            "newer", new RaftException.NewerVersion("secret"),
                            "overloaded", new RaftException.Overloaded("secret"),
                            "follower", new RaftException.NotLeader(new NodeId("secret"), null),
                            "future", new CompletionException(new RaftException.Unavailable("secret")),
                            "unknown", new RaftException.OutcomeUnknown("secret", null),
                            "lost", new RaftException.ResultLost("secret", null),
                            "denied", new RaftException.Denied(RaftException.Denied.Reason.FORBIDDEN, "secret"),
                            "rejected", new RaftException.Rejected("No such item", null),
                            "own", new RaftException.SessionExpired("secret"),
                            "wrapped", new ResponseStatusException(HttpStatus.NOT_FOUND, "No", new Refusal("no")))
                    .get(how));
        }
    }

    @RestControllerAdvice
    static class OwnAdvice {
        @ExceptionHandler
        ResponseEntity<String> expired(RaftException.SessionExpired expired) {
            return ResponseEntity.status(402).body("ours");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"reactive", "servlet"})
    @Timeout(300)
    void serviceIsServed(String kind) throws Exception {
        ConfigurableApplicationContext application = start(
                node(1, 1) + " spring.main.web-application-type=" + kind
                        + " spring.lifecycle.timeout-per-shutdown-phase=1h logging.level.root=off",
                Everything.class,
                Stock.class,
                Routes.class,
                OwnAdvice.class);
        base = "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");

        assertBodiesAreReadAsTheServiceDoes();
        assertErrorsOfHandlersAreProblems();
        assertErrorsOfTheClusterAreProblems();
        if (kind.equals("reactive")) {
            assertThat(post("/add-all", "[{'item':'z','count':1},{'item':'z','count':2}]"))
                    .isEqualTo("200 3");
        }
        assertStreamResumesAndEndsAtShutdown(application);
    }

    private void assertBodiesAreReadAsTheServiceDoes() throws Exception {
        assertThat(post("/add", "{'item':'thé','count':2}")).isEqualTo("200 2");
        assertThat(post("/add", "\uFEFF{'item':'z','count':0.0}")).isEqualTo("200 0");
        assertThat(post("/checked", "{'count':1}")).isEqualTo("200 1");
        assertThat(post("/checked", "{'count':0}")).startsWith("400");
        assertThat(post("/items", "{'cursor':'bad'}")).startsWith("400").contains("is not the cursor");
        assertThat(post("/add", "{'item':'thé'}")).startsWith("400").contains("Add.count: the field is missing");
        assertThat(post("/add", "{'item':null,'count':1}")).startsWith("400").contains("Add.item");
        assertThat(post("/add", "{'item':'thé','count':1,'tims':2}"))
                .startsWith("400")
                .contains("there is no field 'tims'");
        for (String broken : List.of("", "null", "{'item':", "[]", "{'item':'thé','count':1} x")) {
            assertThat(post("/add", broken)).as(broken).startsWith("400");
        }
        assertThat(post("/add", "{'item':'" + "x".repeat(16 << 20) + "','count':1}"))
                .startsWith("413");
    }

    private void assertErrorsOfHandlersAreProblems() throws Exception {
        assertThat(post("/add", "{'item':'thé','count':-3}"))
                .startsWith("409")
                .contains(
                        "'type':'urn:raft:refused'",
                        "'reason':'TooFew'",
                        "'fields':{'isOrdered':true,'item':'thé','left':[2],'price':")
                .doesNotContain("secret");
        assertThat(post("/add", "{'item':'thé','count':2000000000,'times':2}"))
                .startsWith("500")
                .contains("urn:raft:failed")
                .doesNotContain("overflow", "Exception");
    }

    private void assertErrorsOfTheClusterAreProblems() throws Exception {
        for (String how : List.of("newer", "overloaded", "follower", "future")) {
            assertThat(post("/fail/" + how, ""))
                    .startsWith("503 retry after 1 ")
                    .contains("urn:raft:unavailable")
                    .doesNotContain("secret");
        }
        assertThat(post("/fail/unknown", "")).startsWith("504 {").contains("urn:raft:outcome-unknown");
        for (String how : List.of("unavailable", "denied")) {
            assertThat(post("/unfinished/" + how, ""))
                    .startsWith("504 {")
                    .contains("urn:raft:outcome-unknown")
                    .doesNotContain("secret");
        }
        assertThat(post("/fail/lost", "")).startsWith("500 {").contains("urn:raft:result-lost");
        assertThat(post("/fail/denied", "")).startsWith("500 {").doesNotContain("secret");
        assertThat(post("/fail/rejected", "")).startsWith("400").contains("No such item");
        assertThat(post("/fail/own", "")).isEqualTo("402 ours");
        assertThat(post("/fail/wrapped", "")).startsWith("404");
    }

    private void assertStreamResumesAndEndsAtShutdown(ConfigurableApplicationContext application) throws Exception {
        Iterator<String> first = live("unknown");
        assertThat(nextEvent(first)).containsExactly("retry:1000");
        assertThat(nextEvent(first)).containsExactly("id:", "data:{'kind':'reset'}");
        assertThat(nextEvent(first)).containsExactly("id:", "data:{'kind':'put','key':'thé','value':2}");
        String position = nextEvent(first).get(0).substring("id:".length());
        post("/add", "{'item':'thé','count':1}");

        Iterator<String> resumed = live(position);
        nextEvent(resumed);
        assertThat(nextEvent(resumed)).endsWith("data:{'kind':'put','key':'thé','value':3}");

        application.close();
        assertThat(resumed).isExhausted();
    }

    private Iterator<String> live(String lastEventId) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + "/live"))
                .header("Last-Event-ID", lastEventId)
                .build();
        HttpResponse<Stream<String>> response = http.send(request, HttpResponse.BodyHandlers.ofLines());
        assertThat(response.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/event-stream");
        assertThat(response.headers().firstValue("X-Accel-Buffering")).contains("no");
        return response.body().iterator();
    }

    private static List<String> nextEvent(Iterator<String> lines) {
        List<String> event = new ArrayList<>();
        for (String line = lines.next(); !line.isEmpty(); line = lines.next()) {
            event.add(line.replaceFirst(": ", ":").replace('"', '\''));
        }
        return event;
    }

    /** The status and the body. Single quotes stand for double ones in both directions. */
    private String post(String path, String json) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        String retry = response.headers()
                .firstValue("Retry-After")
                .map(" retry after "::concat)
                .orElse("");
        return response.statusCode() + retry + " " + response.body().replace('"', '\'');
    }
}
