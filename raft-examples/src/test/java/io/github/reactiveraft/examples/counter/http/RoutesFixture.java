package io.github.reactiveraft.examples.counter.http;

import io.github.reactiveraft.examples.counter.FakeNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import reactor.core.publisher.Mono;

/** An HTTP server in front of a fake node. */
abstract class RoutesFixture {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    final FakeNode node = new FakeNode();
    final HttpClient client = HttpClient.newHttpClient();
    CounterDoor.Open server;

    abstract Mono<CounterDoor.Open> open(CounterDoor closed);

    @BeforeEach
    void start() {
        server = Objects.requireNonNull(
                open(CounterDoor.listening("127.0.0.1", 0)).block(TIMEOUT));
    }

    @AfterEach
    void close() {
        server.close().block(TIMEOUT);
        node.close().block(TIMEOUT);
    }

    HttpResponse<String> ask(String method, String target, String... headers) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + server.address().getPort() + target);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).timeout(TIMEOUT).method(method, BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }
}
