package io.github.reactiveraft.examples.counter.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.examples.support.Installed;
import io.github.reactiveraft.processes.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.json.JsonMapper;

/** The installed Prometheus, on the loopback interface. */
final class Prometheus implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newHttpClient();
    private final String address = "127.0.0.1:" + FreePorts.find(1).get(0);
    private final Path log;
    private final Process process;

    Prometheus(Path directory, List<String> targets) throws IOException {
        Path config = Files.writeString(
                directory.resolve("prometheus.yml"),
                "scrape_configs: [{job_name: raft, scrape_interval: 500ms, static_configs: [{targets: ['"
                        + String.join("', '", targets) + "']}]}]");
        log = directory.resolve("prometheus.log");
        process = new ProcessBuilder(
                        Installed.program("prometheus").toString(),
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Waits until it has started, and has scraped enough to answer this query. */
    void await(String query) throws IOException {
        Boolean isAnswered = Flux.interval(Duration.ofMillis(100))
                .take(TIMEOUT)
                .takeWhile(tick -> process.isAlive())
                .onBackpressureDrop()
                .concatMap(tick -> ask(query).onErrorComplete(ConnectException.class))
                .any(response ->
                        response.statusCode() != 503 && !values(response).isEmpty())
                .block();
        assertThat(isAnswered)
                .as("%s is answered; the log: %s", query, Files.readString(log))
                .isTrue();
    }

    /** The present value of each series. */
    List<Double> query(String query) {
        return values(ask(query).blockOptional(TIMEOUT).orElseThrow());
    }

    private Mono<HttpResponse<String>> ask(String query) {
        URI uri = URI.create(
                "http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
        return Mono.fromCallable(() -> http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()))
                .subscribeOn(Schedulers.boundedElastic());
    }

    private static List<Double> values(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared()
                .readTree(response.body())
                .at("/data/result")
                .valueStream()
                .map(series -> Double.valueOf(series.at("/value/1").asString()))
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
