package io.github.reactiveraft.examples.counter.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.examples.counter.CounterQuery;
import io.github.reactiveraft.examples.counter.CounterStateMachine;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.Member;
import io.github.reactiveraft.examples.members.Nodes;
import io.github.reactiveraft.examples.members.Peers;
import io.github.reactiveraft.examples.support.Installed;
import io.github.reactiveraft.processes.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** The counter's probes and meters, and the files in deploy/monitoring. */
@Tag("slow")
class MonitoringTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Path FILES = Path.of("..", "deploy", "monitoring");

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<CounterService> services = new ArrayList<>();

    @AfterEach
    void close() {
        Flux.fromIterable(services).flatMap(CounterService::close).blockLast(TIMEOUT);
    }

    private static List<Member> members(String cluster, int count, Path data) {
        SortedMap<NodeId, Address> addresses = new TreeMap<>();
        FreePorts.find(count)
                .forEach(
                        port -> addresses.put(NodeId.of("n" + (addresses.size() + 1)), new Address("127.0.0.1", port)));
        return addresses.entrySet().stream()
                .map(each -> new Member(
                        cluster,
                        each.getKey(),
                        each.getValue(),
                        new Peers(addresses),
                        data.resolve(each.getKey().value()),
                        SnapshotPolicy.defaults()))
                .toList();
    }

    private CounterService start(Member member) {
        CounterService service = CounterService.node(
                        Nodes.start(List.of(member), CounterStateMachine::new),
                        member.cluster(),
                        new Address("127.0.0.1", 0),
                        Optional::empty)
                .blockOptional(TIMEOUT)
                .orElseThrow();
        services.add(service);
        return service;
    }

    private static String address(CounterService service) {
        return "127.0.0.1:" + service.httpServer().address().getPort();
    }

    private String get(CounterService service, String path) throws Exception {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create("http://" + address(service) + path))
                        .build(),
                BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    @Test
    void probesFollowTheNode(@TempDir Path data) throws Exception {
        List<Member> members = members("probed", 2, data);
        CounterService first = start(members.get(0));
        assertThat(get(first, "/health/ready"))
                .startsWith("503 {\"readiness\":\"starting\",\"live\":true,\"reason\":\"n1 ");
        assertThat(get(first, "/health/live")).startsWith("200 ");

        start(members.get(1));
        RaftNode<?, ?, ?> node = (RaftNode<?, ?, ?>) first.client();
        Flux.interval(Duration.ofMillis(20))
                .filter(tick -> node.health().isReady())
                .blockFirst(TIMEOUT);
        assertThat(get(first, "/health/ready")).startsWith("200 {\"readiness\":\"ready\"");
        assertThat(get(first, "/metrics")).contains("raft_leader{node=\"n1\",raft_cluster=\"probed\"}");

        node.close().block(TIMEOUT);
        assertThat(get(first, "/health/live")).startsWith("503 {\"readiness\":\"stopped\"");
        assertThat(get(first, "/metrics")).isEqualTo("200 ");
    }

    @Test
    void prometheusHasDataForTheDashboardAndTheAlerts(@TempDir Path data) throws Exception {
        members("scraped", 3, data).forEach(this::start);
        try (Prometheus prometheus = new Prometheus(
                data, services.stream().map(MonitoringTest::address).toList())) {
            prometheus.await("sum(raft_readiness{state='ready'}) == 3");
            CompletableFuture<Void> load = Flux.fromIterable(services)
                    .map(CounterService::client)
                    .flatMap(client -> Mono.defer(() -> client.submit(1L).then(client.read(CounterQuery.VALUE)))
                            .repeat())
                    .then()
                    .toFuture();
            prometheus.await("count(rate(raft_read_seconds_count[1m]) > 0) == 3");

            assertThat(dashboardQueries())
                    .filteredOn(query -> !query.matches("max\\(raft_(groups|hosts).*"))
                    .isNotEmpty()
                    .allSatisfy(query ->
                            assertThat(prometheus.query(query)).as(query).anyMatch(Double::isFinite));
            // Only secured nodes have the meters of TLS; NodeTlsTest looks for those, and ServerAppTest for those of
            // hosts.
            assertThat(alertSeries())
                    .filteredOn(series -> !series.matches("raft_(tls|host|groups).*"))
                    .isNotEmpty()
                    .allSatisfy(series ->
                            assertThat(prometheus.query(series)).as(series).isNotEmpty());
            assertThat(load).isNotDone();
            load.cancel(false);
        }
    }

    private static List<String> dashboardQueries() {
        return JsonMapper.shared().readTree(FILES.resolve("dashboard.json")).findValuesAsString("expr").stream()
                .map(query -> query.replace("$cluster", "scraped").replace("$__rate_interval", "1m"))
                .toList();
    }

    private static List<String> alertSeries() throws IOException {
        return Pattern.compile("raft_(?!cluster)\\w+(\\{.*?})?")
                .matcher(Files.readString(FILES.resolve("alerts.yml")))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void alertsFireWhenTheyShould() throws Exception {
        Process promtool = new ProcessBuilder(
                        Installed.program("promtool").toString(), "test", "rules", "alerts-test.yml")
                .directory(FILES.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(promtool.waitFor()).as(output).isZero();
    }
}
