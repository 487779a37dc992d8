package io.github.reactiveraft.spring.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The released jar shares its module with the seats, and must still be the same application. */
class SequencesJarIT {

    private final List<Integer> ports = FreePorts.find(2);

    @Test
    void jarHasItsRoutesAndNoOthers(@TempDir Path directory) throws Exception {
        List<String> arguments = List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                "target/sequences.jar",
                "--server.port=" + ports.get(0),
                "--raft.members=n1=127.0.0.1:" + ports.get(1),
                "--raft.directory=" + directory.resolve("data"));
        try (ChildProcess member = ChildProcess.start(directory, ChildProcess.java("192m", arguments))) {
            await().atMost(Duration.ofMinutes(2))
                    .failFast(() -> !member.isAlive())
                    .ignoreExceptions()
                    .until(() -> call("GET", "/actuator/health/readiness").startsWith("200"));

            assertThat(call("POST", "/sequences/invoices")).isEqualTo("200 1");
            assertThat(call("GET", "/sequences/invoices")).isEqualTo("200 1");
            assertThat(call("POST", "/sequences/" + "x".repeat(65))).startsWith("400");
            assertThat(call("GET", "/")).startsWith("404");
        }
    }

    private String call(String method, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(0) + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
