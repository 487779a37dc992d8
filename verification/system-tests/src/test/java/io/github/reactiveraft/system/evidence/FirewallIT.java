package io.github.reactiveraft.system.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.examples.counter.CounterQuery;
import io.github.reactiveraft.examples.counter.CounterResult;
import io.github.reactiveraft.examples.counter.CounterStateMachine;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.system.process.CounterJar;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

/** Three processes of the counter, each behind a TCP relay that carries all connections to its port. */
@Tag("process")
@Tag("sweep")
class FirewallIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final List<Integer> ports = FreePorts.find(6);
    private final List<LinkProxy> relays =
            ports.stream().limit(3).map(LinkProxy::new).toList();
    private final List<ChildProcess> nodes = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        nodes.forEach(ChildProcess::close);
        relays.forEach(LinkProxy::close);
    }

    @ParameterizedTest(name = "refuses: {0}")
    @ValueSource(booleans = {true, false})
    void leaderBehindAClosedPortGivesWayAndIsNotReady(boolean refuses, @TempDir Path directory) {
        IntStream.range(0, 3).forEach(node -> nodes.add(start(node, directory.resolve("n" + node))));
        IntStream.range(0, 3).forEach(node -> awaitReadiness(node, "nothing is wrong"));
        var client = Objects.requireNonNull(RSocketRaftClient.of(new CounterStateMachine(), "counter")
                .seeds(address(0), address(1), address(2))
                .connect()
                .block(LIMIT));
        try {
            client.submit(1L)
                    .then(client.admin().transferLeadership(NodeId.of("n0")))
                    .block(LIMIT);
            client.submit(1L).block(LIMIT);

            if (refuses) {
                relays.get(0).close();
            } else {
                relays.get(0).carry(false);
            }

            Duration outage = StepVerifier.create(client.submit(1L))
                    .expectNextCount(1)
                    .expectComplete()
                    .verify(LIMIT);
            System.out.println("The client's command took " + outage.toMillis() + " ms");
            for (int node : List.of(1, 2)) {
                assertThat(send(node, "POST", "/counter/add?delta=1")
                                .map(HttpResponse::statusCode)
                                .block(LIMIT))
                        .isEqualTo(200);
            }
            assertThat(client.read(CounterQuery.VALUE).block(LIMIT))
                    .isInstanceOfSatisfying(
                            CounterResult.Value.class,
                            sum -> assertThat(sum.value()).isEqualTo(5));
            assertThat(awaitReadiness(0, "that it can reach n0")).isEqualTo(503);
        } finally {
            client.close().block(LIMIT);
        }
    }

    /** With a wildcard to listen on, a node tells the others only the address of its relay. */
    private ChildProcess start(int node, Path home) {
        return ChildProcess.start(
                home,
                ChildProcess.java(
                        "256m",
                        List.of(
                                "-XX:TieredStopAtLevel=1",
                                "-jar",
                                CounterJar.PATH,
                                "node",
                                "--node=n" + node,
                                "--listen=0.0.0.0:" + ports.get(node),
                                "--http=127.0.0.1:" + ports.get(3 + node),
                                "--members=n0=" + address(0) + ",n1=" + address(1) + ",n2=" + address(2),
                                "--directory=" + home.resolve("data"),
                                "--strict-bootstrap")));
    }

    private String address(int node) {
        return "127.0.0.1:" + relays.get(node).port();
    }

    /** Waits until the probe gives this reason, and returns its status. */
    private int awaitReadiness(int node, String reason) {
        return send(node, "GET", "/health/ready")
                .onErrorComplete(IOException.class)
                .filter(response -> response.body().contains(reason))
                .repeatWhenEmpty(rounds -> rounds.delayElements(Duration.ofMillis(100), Schedulers.single()))
                .blockOptional(LIMIT)
                .orElseThrow()
                .statusCode();
    }

    private Mono<HttpResponse<String>> send(int node, String method, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(3 + node) + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return Mono.fromFuture(() -> http.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
    }
}
