package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.cli.node.RunCommand;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.examples.members.Running;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.Recipes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

@Tag("slow")
class ServerAppTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final int port = FreePorts.find(1).get(0);
    private final List<Running> running = new ArrayList<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void close() {
        running.forEach(each -> each.close().block(TIMEOUT));
    }

    private String[] node(int httpPort, String... more) {
        String address = "127.0.0.1:" + port;
        Stream<String> usual = Stream.of(
                "--id=n1",
                "--listen=" + address,
                "--peers=n1=" + address,
                "--http=127.0.0.1:" + httpPort,
                "--data=DIR/data");
        return Stream.concat(usual, Stream.of(more))
                .map(option -> option.replace("DIR", directory.toString()))
                .toArray(String[]::new);
    }

    private <S extends Running> S start(RunCommand<S> command, String... options) {
        S started = CommandLine.populateCommand(command, options)
                .start()
                .blockOptional(TIMEOUT)
                .orElseThrow();
        running.add(started);
        return started;
    }

    /** The status, a space and the body. */
    private static String get(NodeCommand.Service service, String path) throws IOException {
        return ask(service, "GET", path);
    }

    private static String ask(NodeCommand.Service service, String method, String path) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + service.http().port() + path);
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
        http.setRequestMethod(method);
        int status = http.getResponseCode();
        try (InputStream body = status == 200 ? http.getInputStream() : http.getErrorStream()) {
            return status + " " + (body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static String refusal(String... options) {
        StringWriter err = new StringWriter();
        assertThat(new CommandLine(new NodeCommand())
                        .setErr(new PrintWriter(err, true))
                        .execute(options))
                .isEqualTo(2);
        return err.toString().lines().findFirst().orElseThrow();
    }

    private static String metricsWith(NodeCommand.Service service, String line) {
        return Mono.fromCallable(() -> get(service, "/metrics"))
                .delaySubscription(Duration.ofMillis(50), Schedulers.boundedElastic())
                .repeat()
                .filter(text -> text.contains(line))
                .next()
                .blockOptional(TIMEOUT)
                .orElseThrow();
    }

    private static List<String> metersOfHostsIn(String file) throws IOException {
        String text = Files.readString(Path.of("..", "deploy", "monitoring", file));
        return Pattern.compile("raft_(host|groups)\\w*")
                .matcher(text.replace("(_host)?", "_host"))
                .results()
                .map(name -> name.group() + "{")
                .toList();
    }

    private long count(long added) {
        var client = LockHolder.connect("127.0.0.1:" + port);
        try {
            return Recipes.over(client)
                    .counter("visits")
                    .add(added)
                    .blockOptional(TIMEOUT)
                    .orElseThrow();
        } finally {
            client.close().block(TIMEOUT);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, raft_term{, ''", "true, raft_groups{, recipes.backup"})
    void readyMemberSavesABackupAndCountsIt(boolean isHosting, String meter, String file) throws IOException {
        var service = start(new NodeCommand(), node(0, "--backups=DIR/backups", "--hosting=" + isHosting));

        String metrics =
                metricsWith(service, "raft_backups_total{node=\"n1\",outcome=\"saved\",raft_cluster=\"recipes\"} 1");

        assertThat(metrics).contains(meter, "jvm_memory_used_bytes");
        assertThat(get(service, "/health/ready")).startsWith("200 {\"readiness\":\"ready\"");
        try (Stream<Path> backups = Files.list(directory.resolve("backups"))) {
            assertThat(backups.map(backup -> Backups.verify(backup.resolve(file), BackupProgress.NONE)
                            .cluster()))
                    .containsExactly("recipes");
        }
    }

    @Test
    void dataAndQuotaAreKeptWhenTheNodeBecomesAHost() throws IOException {
        String quota = "raft_recipes_quota_bytes{node=\"n1\",raft_cluster=\"recipes\"} ";
        var node = start(new NodeCommand(), node(0, "--quota=2MiB", "--election-timeout=200ms"));
        assertThat(metricsWith(node, quota + "2097152")).contains("raft_recipes_used_bytes{node=\"n1\"");
        count(5);
        node.close().block(TIMEOUT);

        var host =
                start(new NodeCommand(), node(0, "--quota=3MiB", "--election-timeout=200ms", "--hosting", "--zone=a"));

        assertThat(metricsWith(host, quota + "3145728"))
                .contains(metersOfHostsIn("alerts.yml"))
                .contains(metersOfHostsIn("dashboard.json"));
        assertThat(count(1)).isEqualTo(6);
        assertThat(host.host().placement().groups()).containsOnlyKeys("recipes");
        host.close().block(TIMEOUT);
        assertThat(refusal(node(0))).contains("add --hosting");
    }

    @Test
    void nodeThatMayBeRolledBackKeepsTheCommandsOfTheLastRelease() {
        var service = start(new NodeCommand(), node(0, "--max-feature-level=0"));

        assertThat(service.host()
                        .singleNode()
                        .orElseThrow()
                        .admin()
                        .commandVersions()
                        .block(TIMEOUT))
                .isEqualTo(CommandVersions.parse("1 n1=1"));
    }

    @Test
    void nodeThatWaitsToBeAddedIsLiveButNotReady() throws IOException {
        var service = start(new NodeCommand(), node(0, "--join"));

        assertThat(get(service, "/health/live")).startsWith("200 ");
        assertThat(get(service, "/health/ready")).startsWith("503 {\"readiness\":\"starting\"");
    }

    @Test
    void probesAnswerHeadHoweverManyConnectionsAreOpen() throws IOException {
        var service = start(new NodeCommand(), node(0, "--join"));
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i <= MonitoringServer.MAX_CONNECTIONS; i++) {
                silent.add(new Socket(
                        InetAddress.getLoopbackAddress(), service.http().port()));
            }

            assertThat(ask(service, "HEAD", "/health/live")).isEqualTo("200 ");
            assertThat(ask(service, "HEAD", "/health/ready")).isEqualTo("503 ");
            assertThat(ask(service, "HEAD", "/metrics")).isEqualTo("200 ");
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void noTextBeginsALineOfTheLog() throws JoranException {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(ServerApp.class.getResource("/logback.xml"));
        var logger = context.getLogger("ROOT");
        var console = (OutputStreamAppender<ILoggingEvent>) logger.getAppender("console");
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        console.setOutputStream(written);
        String forged = "a\nFORGED\rFORGED\u2028FORGED\u0085FORGED\u001b[2J";

        logger.warn("The name is {}", forged, new IllegalStateException(forged));

        String text = written.toString(StandardCharsets.UTF_8);
        assertThat(text).contains("IllegalStateException").doesNotContain("\u001b");
        assertThat(text.split("\\R")).filteredOn(line -> !line.startsWith(" ")).hasSize(1);
    }

    @Test
    void demoServesRecipesAtTheSeedsThatItPrints() {
        DemoCommand demo = new DemoCommand();
        StringWriter out = new StringWriter();
        demo.announce(start(demo, "--port=" + port, "--data=" + directory), new PrintWriter(out));
        String[] seeds =
                out.toString().strip().replaceAll("(?s).*RAFT_SEEDS=", "").split(",", -1);

        assertThat(seeds).hasSize(3).startsWith("127.0.0.1:" + port);
        var client = LockHolder.connect(seeds);
        try {
            assertThat(Recipes.over(client).counter("visits").add(5).block(TIMEOUT))
                    .isEqualTo(5);
        } finally {
            client.close().block(TIMEOUT);
        }
    }

    @Test
    void busyHttpPortLeavesTheNodeClosed() throws IOException {
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(refusal(node(busy.getLocalPort()))).startsWith("Cannot listen for HTTP");
        }
        assertThat(get(start(new NodeCommand(), node(0)), "/health/live")).startsWith("200 ");
    }

    @ParameterizedTest
    @CsvSource({
        "--backup-keep=3, --backups",
        "--backups=DIR --backup-keep=0, takes 1 or more",
        "--backups=DIR --backup-every=0s, takes 1s to 365d",
        "--backups=DIR/short.token, needs a directory",
        "--max-feature-level=-1, is 0 or more",
        "--hosting --group=other, does not apply to a host",
        "--quota=1k, takes 1MiB to 64GiB",
        "--quota=64GiB, needs a heap of",
        "--heartbeat=1s --election-timeout=1s, at least two heartbeats",
        "--election-timeout=2s --election-timeout-max=1s, more than the shortest",
        "--election-timeout=500, with a unit",
        "--cert=DIR/short.token, add --cacert",
        "--cacert=DIR/short.token, add --cert",
        "--tls=DIR/empty, cert.pem does not exist",
        "--roles=DIR/short.token, needs --tls",
        "--tls=DIR --roles=DIR/short.token, line 1",
        "--tokens=DIR, needs --tls",
        "--tls=DIR --tokens=DIR/missing, needs a directory",
        "--tls=DIR --tokens=DIR/empty, has no tokens",
        "--tls=DIR --tokens=DIR, 16 characters"
    })
    void mistakeIsNamedBeforeTheNodeStarts(String options, String message) throws IOException {
        Files.writeString(directory.resolve("short.token"), "secret");
        Files.createDirectory(directory.resolve("empty"));
        Files.createFile(directory.resolve("key.pem"));

        assertThat(refusal(node(0, options.split(" ", -1)))).contains(message).doesNotContain("secret");
        assertThat(directory.resolve("data")).doesNotExist();
    }
}
