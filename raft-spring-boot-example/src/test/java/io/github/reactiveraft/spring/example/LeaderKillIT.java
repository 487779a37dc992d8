package io.github.reactiveraft.spring.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Three processes of the packaged jar. The ordinary build kills a leader in SeatsPageIT. */
@Tag("sweep")
class LeaderKillIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int REQUESTS = 600;
    private static final int IN_FLIGHT = 16;

    private final List<Integer> ports = FreePorts.find(6);
    private final List<ChildProcess> members = new ArrayList<>();

    /** It does not repeat a POST that has failed. */
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void stop() {
        members.forEach(ChildProcess::close);
    }

    @Test
    void noRequestFailsAndNoNumberIsLostOrRepeated(@TempDir Path directory) {
        IntStream.range(0, 3).forEach(member -> members.add(start(directory, member)));
        IntStream.range(0, 3).forEach(this::awaitReady);
        int leader = await().atMost(LIMIT).until(() -> leaderSeenBy(0), found -> found >= 0);

        List<Long> numbers = Flux.range(0, REQUESTS)
                .flatMap(request -> call((leader + 1 + request % 2) % 3, "POST", "/sequences/invoices", 200), IN_FLIGHT)
                .map(Long::valueOf)
                .doOnNext(number -> {
                    if (number == REQUESTS / 3) {
                        members.get(leader).kill();
                    }
                })
                .collectSortedList()
                .block(LIMIT);

        int survivor = (leader + 1) % 3;
        assertThat(members.get(leader).exitCode()).as("killed by signal 9").isEqualTo(128 + 9);
        assertThat(numbers)
                .isEqualTo(LongStream.rangeClosed(1, REQUESTS).boxed().toList());
        assertThat(call(survivor, "GET", "/sequences/invoices", 200).block(LIMIT))
                .isEqualTo(String.valueOf(REQUESTS));
        assertThat(call(survivor, "POST", "/sequences/" + "x".repeat(65), 400).block(LIMIT))
                .contains("up to 64 characters");
    }

    private ChildProcess start(Path directory, int member) {
        Path home = directory.resolve("n" + member);
        return ChildProcess.start(
                home,
                ChildProcess.java(
                        "192m",
                        List.of(
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-jar",
                                "target/sequences.jar",
                                "--server.port=" + ports.get(3 + member),
                                "--raft.node=n" + member,
                                "--raft.members="
                                        + IntStream.range(0, 3)
                                                .mapToObj(n -> "n" + n + "=127.0.0.1:" + ports.get(n))
                                                .collect(Collectors.joining(",")),
                                "--raft.directory=" + home.resolve("data"))));
    }

    private void awaitReady(int member) {
        ChildProcess process = members.get(member);
        await().atMost(LIMIT)
                .failFast(() -> assertThat(process.isAlive())
                        .as(() -> process.outLines() + " " + process.errLines())
                        .isTrue())
                .ignoreExceptions()
                .untilAsserted(() ->
                        call(member, "GET", "/actuator/health/readiness", 200).block(LIMIT));
    }

    private int leaderSeenBy(int member) {
        JsonNode report = JsonMapper.shared()
                .readTree(call(member, "GET", "/actuator/raft", 200).block(LIMIT));
        return report.path("members")
                .valueStream()
                .map(each -> each.path("role").asString(""))
                .toList()
                .indexOf("LEADER");
    }

    private Mono<String> call(int member, String method, String path, int status) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(3 + member) + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return Mono.fromFuture(() -> http.sendAsync(request, HttpResponse.BodyHandlers.ofString()))
                .doOnNext(response ->
                        assertThat(response.statusCode()).as(response.body()).isEqualTo(status))
                .map(HttpResponse::body);
    }
}
