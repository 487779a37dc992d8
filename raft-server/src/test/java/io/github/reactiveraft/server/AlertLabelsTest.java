package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.micrometer.ServiceMetrics;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.Service;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The alerts, and the series that their tests feed them, use only meters and labels that real members have. */
@Tag("slow")
@Timeout(120)
class AlertLabelsTest {

    private static final Path FILES = Path.of("..", "deploy", "monitoring");
    private static final String METER = "\\b(raft_(?!cluster\\b|service\\b)\\w+)";

    private final Map<String, Set<String>> labelsByMeter = new TreeMap<>();

    private static Stream<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }

    private static Set<String> labelsIn(String text) {
        return find("(\\w+)=\"", text).map(label -> label.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }

    private void scrape(Callable<String> page, String... lateMeters) {
        String text = Mono.fromCallable(page)
                .delaySubscription(Duration.ofMillis(50), Schedulers.boundedElastic())
                .repeat()
                .filter(all -> Stream.of(lateMeters).allMatch(all::contains))
                .next()
                .blockOptional()
                .orElseThrow();
        find("(?m)^" + METER + "(.*)", text)
                .forEach(series -> labelsByMeter
                        .computeIfAbsent(series.group(1), first -> labelsIn(series.group(2)))
                        .retainAll(labelsIn(series.group(2))));
    }

    private void scrapeServer(Path directory, boolean isHosting) throws IOException {
        var server = RolesTest.startSecured(
                Files.createDirectory(directory),
                "127.0.0.1:" + FreePorts.find(1).get(0),
                isHosting,
                "--backups=" + directory.resolve("backups"));
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.http().port() + "/metrics"))
                .build();
        try {
            scrape(
                    () -> http.send(request, HttpResponse.BodyHandlers.ofString())
                            .body(),
                    "raft_recipes_quota_bytes",
                    "_elections_total",
                    "_sync_seconds_bucket",
                    "_refusals_total",
                    "_degraded_tasks");
        } finally {
            server.close().block();
        }
    }

    private void scrapeService(Path directory) {
        var node = NodeConfig.of(Map.of(
                        "cluster",
                        "shop",
                        "node",
                        "n1",
                        "members",
                        "n1=127.0.0.1:" + FreePorts.find(1).get(0),
                        "directory",
                        directory.toString(),
                        "warm-up",
                        "false"))
                .server(Service.named("shop").build().machine())
                .start()
                .blockOptional()
                .orElseThrow();
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (ServiceMetrics meters = new ServiceMetrics(node, Tags.of("raft_cluster", "shop"))) {
            meters.bindTo(registry);
            scrape(registry::scrape, "raft_failed_work", "raft_service_quota_usage");
        } finally {
            node.close().block();
        }
    }

    @Test
    void everyMeterAndLabelIsInARealScrape(@TempDir Path directory) throws IOException {
        scrapeServer(directory.resolve("node"), false);
        scrapeServer(directory.resolve("host"), true);
        scrapeService(directory.resolve("service"));

        assertThat(labelsByMeter)
                .allSatisfy((meter, labels) -> assertThat(labels).as(meter).contains("node", "raft_cluster"));
        for (String file : List.of("alerts.yml", "server-alerts.yml", "service-alerts.yml")) {
            assertThat(Stream.of(Files.readString(FILES.resolve(file)).split("- alert:", -1))
                            .skip(1))
                    .isNotEmpty()
                    .allSatisfy(this::assertRuleIsReal);
        }
        assertSeriesAreReal(Files.readString(FILES.resolve("alerts-test.yml")), List.of());
    }

    private void assertRuleIsReal(String rule) {
        List<String> shown =
                find("\\$labels\\.(\\w+)", rule).map(label -> label.group(1)).toList();
        List<String> needed = new ArrayList<>(shown);
        find("\\b(?:by|on) \\((.*?)\\)", rule)
                .map(kept -> List.of(kept.group(1).split(", ", -1)))
                .forEach(kept -> {
                    assertThat(kept).containsAll(shown);
                    needed.addAll(kept);
                });
        assertSeriesAreReal(rule, needed);
    }

    private void assertSeriesAreReal(String text, List<String> needed) {
        assertThat(find(METER + "(\\{.*?}|)", text))
                .isNotEmpty()
                .allSatisfy(series -> assertThat(labelsByMeter.get(series.group(1)))
                        .as(series.group())
                        .isNotNull()
                        .matches(real -> real.containsAll(needed) && real.containsAll(labelsIn(series.group(2)))));
    }
}
