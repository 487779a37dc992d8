package io.github.reactiveraft.system.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.cli.RaftApp;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;

/** The page of {@code raft ui}, in a real browser. */
@Tag("process")
@Timeout(300)
class StatusPageIT {

    @TempDir
    Path directory;

    private final List<String> addresses =
            FreePorts.find(3).stream().map(port -> "127.0.0.1:" + port).toList();
    private final Map<String, ChildProcess> processes = new TreeMap<>();
    private final Disposable.Composite open = Disposables.composite();

    @AfterEach
    void stop() {
        open.dispose();
        processes.values().forEach(ChildProcess::close);
    }

    private ChildProcess start(String name, Class<?> main, String... arguments) {
        Stream<String> java =
                Stream.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), main.getName());
        return processes.computeIfAbsent(
                name,
                first -> ChildProcess.start(
                        directory.resolve(name),
                        ChildProcess.java(
                                "256m",
                                Stream.concat(java, Stream.of(arguments)).toList())));
    }

    private HostClient startBusyShop() {
        String members = IntStream.range(0, 3)
                .mapToObj(n -> "h" + (n + 1) + "=" + addresses.get(n))
                .collect(Collectors.joining(","));
        for (String host : List.of("h1", "h2", "h3")) {
            start(
                    host,
                    Shop.class,
                    "cluster=shop",
                    "node=" + host,
                    "members=" + members,
                    "warm-up=false",
                    "directory=" + directory.resolve(host + "/data"));
        }
        HostClient hosts = RSocketRaftClient.ofHosts("shop")
                .seeds(addresses.toArray(String[]::new))
                .timeout(Duration.ofMinutes(1))
                .connectToHosts()
                .blockOptional()
                .orElseThrow();
        open.add(() -> hosts.close().block());
        hosts.admin().awaitBalance().blockLast();
        for (String group : List.of("berlin", "lisbon", "oslo")) {
            hosts.admin().createGroup(Shop.SERVICE.groupSpec(group)).block();
            ServiceClient shop = Shop.SERVICE.client(hosts, group);
            open.add(Flux.interval(Duration.ofMillis(30))
                    .onBackpressureDrop()
                    .flatMap(n -> shop.submit(new Shop.Order(n.intValue())).onErrorComplete(RaftException.class), 8)
                    .subscribe());
        }
        return hosts;
    }

    private static String statusOf(int port, String method, String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream()
                    .write((method + " /report HTTP/1.1\r\nHost: " + host + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII).substring(9);
        }
    }

    @Test
    void pageShowsADeadHostAsOneProblemAndEachSeedWhenAllAreDead() throws IOException {
        HostClient hosts = startBusyShop();
        String line = start("ui", RaftApp.class, "ui", "--cluster=shop", "--seeds=" + String.join(",", addresses))
                .awaitLine("The status page");
        int port = URI.create(line.substring(line.indexOf("http"))).getPort();
        assertThat(List.of(
                        statusOf(port, "GET", "localhost"),
                        statusOf(port, "GET", "localhost.example"),
                        statusOf(port, "POST", "localhost")))
                .containsExactly("200", "403", "405");

        try (CounterPage page = CounterPage.open(port)) {
            page.await(
                    "a plot of the load", shown -> shown.textOf("#rate small").matches("[1-9].* in (1[1-9]|[2-9].) s"));
            page.click("#groups tr:last-child summary");
            assertThat(page.textOf("#groups")).contains("table orders", "waiting for mailer", "0 failed");
            assertThat(page.textOf("#members")).contains(MemberReport.RELEASE, "iB of");
            page.screenshot(Path.of("target", "screenshots", "status-well.png"));

            String cell = "#groups tbody tr:last-child td:nth-child(3)";
            String leader = page.textOf(cell);
            Objects.requireNonNull(processes.get(leader)).close();
            page.await("other leaders", shown -> !Set.of(leader, "none").contains(shown.textOf(cell)));
            page.await(
                    "one problem", shown -> shown.value().equals("1 problem") && shown.count("#problems > .bad") == 1);
            assertThat(page.textOf("#problems")).startsWith("UNREACHABLE").contains(leader);
            page.await("more commands", shown -> shown.textOf("#rate small").matches("[1-9].* in [2-9]. s"));
            page.screenshot(Path.of("target", "screenshots", "status.png"));

            hosts.admin()
                    .createGroup(GroupSpec.of("odd", "markup").withReplicas(1))
                    .block();
            page.await("a name as text", shown -> shown.textOf("#groups").contains(Shop.MARKUP));

            List.of("h1", "h2", "h3")
                    .forEach(host -> Objects.requireNonNull(processes.get(host)).close());
            page.await("stale data", shown -> shown.textOf("#stale").contains("stale"));
            page.await("each seed", shown -> shown.value().equals("Nobody answers"));
            assertThat(page.textOf("#problems")).startsWith("NO_ANSWER").contains(addresses);
            page.screenshot(Path.of("target", "screenshots", "status-stale.png"));
            assertThat(page.errors()).isEmpty();
        }
    }
}
