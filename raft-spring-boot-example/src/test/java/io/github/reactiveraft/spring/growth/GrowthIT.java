package io.github.reactiveraft.spring.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.IOException;
import java.net.ConnectException;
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
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;

/** The steps of {@code docs/operate/growth.md}, with real processes. Each step finds the data of the one before. */
@Tag("sweep")
class GrowthIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int DEFAULT_PORT = 7001;
    private static final List<Integer> FIRST_THREE = List.of(1, 2, 3);

    private final List<Integer> ports = FreePorts.find(10);
    private final Map<Integer, ChildProcess> running = new TreeMap<>();
    private final HttpClient http = HttpClient.newHttpClient();

    /** Those of all members, to which each step adds. */
    private final List<String> settings = new ArrayList<>();

    private int orderCount;
    private int invoiceCount;

    @TempDir
    Path root;

    @AfterEach
    void stopAll() {
        running.values().forEach(ChildProcess::close);
    }

    @Test
    void fromOneProcessToFiveHostsInThreeZones() throws Exception {
        start(1);
        awaitReady(1);
        order(1);

        growToThreeMembers();
        order(3);

        settings.addAll(List.of("--raft.hosting.enabled=true", "--spring.profiles.active=invoices"));
        FIRST_THREE.forEach(this::startMember);
        FIRST_THREE.forEach(this::awaitReady);
        orderWithInvoice(2);

        settings.add("--raft.store=rocksdb");
        for (int member : FIRST_THREE) {
            startMember(member);
            awaitReady(member);
            orderWithInvoice(member);
        }
        assertThat(hasRocksDb(root.resolve("n1"))).isTrue();

        growToFiveHosts();
        IntStream.of(1, 4).forEach(this::stop);
        orderWithInvoice(5);
    }

    /** {@code Files.walk} would fail if the running member deleted a file meanwhile. */
    private static boolean hasRocksDb(Path path) {
        return Files.exists(path.resolve("CURRENT"))
                || Stream.ofNullable(path.toFile().list())
                        .flatMap(Stream::of)
                        .anyMatch(name -> hasRocksDb(path.resolve(name)));
    }

    private void growToThreeMembers() {
        settings.addAll(
                List.of("--raft.cluster=orders", "--raft.strict-bootstrap=true", "--raft.members=n1=" + address(1)));
        FIRST_THREE.forEach(this::startMember);
        FIRST_THREE.forEach(member -> awaitStatus(member, "liveness"));
        Flux.usingWhen(
                        RSocketRaftClient.of(ServiceMessage.codecs(), "orders")
                                .seeds(address(1))
                                .connect(),
                        client -> client.admin()
                                .members()
                                .flatMapMany(now -> client.admin()
                                        .changeMembers(now.with("n2")
                                                .at("n2", address(2))
                                                .with("n3")
                                                .at("n3", address(3)))),
                        RaftClient::close)
                .blockLast(LIMIT);
        FIRST_THREE.forEach(this::awaitReady);
        settings.set(
                settings.size() - 1, "--raft.members=n1=" + address(1) + ",n2=" + address(2) + ",n3=" + address(3));
    }

    private void growToFiveHosts() {
        IntStream.of(4, 5).forEach(this::startMember);
        IntStream.of(4, 5).forEach(member -> awaitStatus(member, "liveness"));
        Placement placement = Flux.usingWhen(
                        RSocketRaftClient.ofHosts("orders").seeds(address(2)).connectToHosts(),
                        hosts -> Flux.just(4, 5)
                                .concatMap(member -> hosts.admin().addHost(NodeId.of("n" + member), address(member)))
                                .concatWith(hosts.admin().awaitBalance()),
                        HostClient::close)
                .blockLast(LIMIT);
        Map<NodeId, HostStatus> hosts = Objects.requireNonNull(placement).hosts();
        assertThat(placement.groups()).containsOnlyKeys("orders", "invoices", "recipes");
        assertThat(hosts.values()).allMatch(host -> host.replicaCount() > 0);
        assertThat(placement.groups().values())
                .allSatisfy(group -> assertThat(group.hosts())
                        .map(host -> Objects.requireNonNull(hosts.get(host)).zone())
                        .containsExactlyInAnyOrder("zone0", "zone1", "zone2"));
    }

    private String address(int member) {
        return "127.0.0.1:" + (member == 1 ? DEFAULT_PORT : ports.get(member - 1));
    }

    private void startMember(int member) {
        start(member, "--raft.node=n" + member, "--raft.listen=" + address(member), "--raft.zone=zone" + member % 3);
    }

    private void start(int member, String... own) {
        stop(member);
        List<String> arguments = new ArrayList<>(List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                ShopApp.class.getName(),
                "--spring.config.name=none",
                "--server.address=127.0.0.1",
                "--server.port=" + ports.get(4 + member),
                "--raft.directory=" + root.resolve("n" + member)));
        arguments.addAll(settings);
        arguments.addAll(List.of(own));
        running.put(member, ChildProcess.start(root.resolve("output" + member), ChildProcess.java("256m", arguments)));
    }

    private void stop(int member) {
        try (ChildProcess process = running.remove(member)) {
            if (process != null) {
                process.terminate();
                process.exitCode();
            }
        }
    }

    private void awaitReady(int member) {
        awaitStatus(member, "readiness");
    }

    private void awaitStatus(int member, String probe) {
        ChildProcess process = Objects.requireNonNull(running.get(member));
        await().atMost(LIMIT)
                .failFast(() -> assertThat(process.isAlive())
                        .as("%s", process.outLines())
                        .isTrue())
                .ignoreException(ConnectException.class)
                .until(() -> call(member, "GET", "/actuator/health/" + probe).statusCode() == 200);
    }

    private void order(int member) throws Exception {
        assertThat(call(member, "POST", "/orders").body()).isEqualTo(String.valueOf(++orderCount));
    }

    private void orderWithInvoice(int member) throws Exception {
        order(member);
        assertThat(call(member, "POST", "/invoices").body()).isEqualTo(String.valueOf(++invoiceCount));
    }

    private HttpResponse<String> call(int member, String method, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(4 + member) + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
