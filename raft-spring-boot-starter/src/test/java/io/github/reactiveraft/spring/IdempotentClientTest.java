package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.json.Hashes;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** An answer is its status, its {@code Idempotency-Protected}, and its body. */
@Timeout(300)
@Tag("slow")
class IdempotentClientTest extends ApplicationFixture {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private String base = "";
    private int keyCount;

    @RestController
    record Routes(ServiceClient stock) {

        // snippet: bound
        @PostMapping("/move/{from}/{to}")
        Mono<Integer> move(@PathVariable String from, @PathVariable String to, @Idempotent ServiceClient once) {
            return once.submit(new Stock.Add(from, -1, 1)).then(once.submit(new Stock.Add(to, 1, 1)));
        }
        // end

        private static Mono<Integer> twice(ServiceClient client, String item) {
            return client.submit(new Stock.Add(item, 1, 1))
                    .publishOn(Schedulers.single())
                    .flatMap(first -> client.submit(new Stock.Add(item, 1, 1)));
        }

        @PostMapping("/bound/{item}")
        CompletableFuture<Integer> bound(@PathVariable String item, @Idempotent ServiceClient once) {
            return twice(once, item).toFuture();
        }

        @PostMapping("/lost/{item}")
        CompletableFuture<Integer> lost(@PathVariable String item) {
            // A cached call may serve other requests too, so what follows it is not known to be of this one.
            return stock.submit(new Stock.Add(item, 1, 1))
                    .cache()
                    .publishOn(Schedulers.single())
                    .flatMap(first -> stock.submit(new Stock.Add(item, 1, 1)))
                    .toFuture();
        }

        @PostMapping("/future")
        CompletableFuture<Integer> future(@RequestBody String item) {
            return twice(stock, item).toFuture();
        }

        @PostMapping("/entity/{item}")
        ResponseEntity<Mono<Integer>> entity(@PathVariable String item) {
            return ResponseEntity.ok(twice(stock, item));
        }

        @PostMapping("/outage/{count}")
        Mono<Integer> outage(@PathVariable int count) {
            return stock.submit(new Stock.Add("outage", count, 1))
                    .onErrorComplete(Refusal.class)
                    .then(Mono.error(new RaftException.Unavailable("secret")));
        }

        @PostMapping("/unseen")
        Mono<Integer> unseen() {
            return Mono.fromFuture(() -> twice(stock, "unseen").toFuture())
                    .subscribeOn(Schedulers.single())
                    .then(outage(-100));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"reactive", "servlet"})
    void responseTellsTheTruthAboutItsRequest(String kind) throws Exception {
        var application = start(
                node(1, 1) + " raft.warm-up=false raft.max-feature-level=3 spring.main.web-application-type=" + kind,
                Everything.class,
                Stock.class,
                Routes.class);
        base = "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");

        for (String path : List.of("/bound/a", "/future", "/entity/b")) {
            assertThat(twice(path, newKey())).as(path).containsOnly("200 true 2");
        }
        assertThat(twice("/move/a/c", "01JGZ3Q8V4W6X9K2M5N7P0R1ST")).containsOnly("200 true 1");
        assertThat(twice("/lost/d", newKey())).allMatch(answer -> answer.matches("200 (unknown|false) ."));
        assertThat(twice("/entity/e", "17")).containsExactly("200 false 2", "200 false 4");
        assertThat(post("/bound/f", "17", "")).startsWith("400");

        assertThat(post("/outage/-1", "", "")).startsWith("503").contains("changed nothing");
        assertThat(post("/outage/1", newKey(), ""))
                .startsWith("503 true")
                .contains("urn:raft:incomplete", "same Idempotency-Key");
        assertThat(List.of(post("/outage/1", "", ""), post("/outage/1", "17", ""), post("/unseen", newKey(), "")))
                .allSatisfy(answer ->
                        assertThat(answer).startsWith("500").contains("urn:raft:incomplete", "mayHaveChanged"));

        String key = newKey();
        byte[] caller = (key + "\nanonymous\ncookie: [lb=1]").getBytes(StandardCharsets.UTF_8);
        String former = "http/" + Base64.getUrlEncoder().withoutPadding().encodeToString(Hashes.sha256(caller));
        ServiceClient olderInstance = application.getBean(ServiceClient.class);
        olderInstance.submit(new Stock.Add("g", 1, 1), former + "/1").block();
        assertThat(post("/bound/g", key, "lb=1")).isEqualTo("200 true 2");
        assertThat(olderInstance.submit(new Stock.Add("g", 1, 1), former + "/2").block())
                .isEqualTo(2);
        assertThat(post("/bound/g", key, "lb=2")).isEqualTo("200 true 2");
    }

    private String newKey() {
        keyCount++;
        return "8e03978e-40d5-43e8-bc93-" + (100_000_000_000L + keyCount);
    }

    /** The cookie changes in between. */
    private List<String> twice(String path, String key) throws Exception {
        return List.of(post(path, key, "lb=1"), post(path, key, "lb=2"));
    }

    private String post(String path, String key, String cookie) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + path))
                .header(key.isEmpty() ? "Other" : "Idempotency-Key", key)
                .header("Cookie", cookie)
                .POST(HttpRequest.BodyPublishers.ofString("tea"))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " "
                + response.headers().firstValue("Idempotency-Protected").orElse("-") + " " + response.body();
    }
}
