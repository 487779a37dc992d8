package io.github.reactiveraft.release;

import static io.github.reactiveraft.release.NodeProcesses.COUNT;
import static io.github.reactiveraft.release.NodeProcesses.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.examples.counter.CounterQuery;
import io.github.reactiveraft.examples.counter.CounterResult;
import io.github.reactiveraft.examples.counter.CounterStateMachine;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Real processes of earlier releases, with their directories, backups and clients, meet the present code. */
@Tag("sweep")
class UpgradeIT {

    private static final String PRESENT = Release.CLASS_PATH;
    private static final String READMIT = "--refill-empty-disks";

    @TempDir
    static Path releases;

    private static String first = "";
    private static String second = "";
    private static String third = "";
    private static String fourth = "";
    private static String fifth = "";
    private static String sixth = "";

    @TempDir
    Path directory;

    @BeforeAll
    static void build() throws IOException {
        first = Release.classPathWith(Release.V0_1.build(releases));
        second = Release.classPathWith(Release.V0_2.build(releases));
        third = Release.classPathWith(Release.V0_3.build(releases));
        fourth = Release.classPathWith(Release.V0_4.build(releases));
        fifth = Release.classPathWith(Release.V0_5.build(releases));
        sixth = Release.classPathWith(Release.V0_6.build(releases));
    }

    @Test
    void noCommandFailsThroughUpgradeRollbackSwitchAndWipedDisks() throws IOException {
        try (NodeProcesses nodes = new NodeProcesses(directory)) {
            nodes.startAll(second, READMIT);
            List<ChildProcess> loads =
                    List.of(load("0.1", first, nodes), load("0.2", second, nodes), load("now", PRESENT, nodes));
            loads.forEach(load -> load.awaitLine("running"));

            nodes.roll(PRESENT, READMIT, "--max-feature-level", "0");
            assertThat(nodes.format(0)).isLessThan(3);
            nodes.roll(second, READMIT);
            nodes.roll(PRESENT, READMIT, "--strict-bootstrap");
            ClusterId id = ask(nodes, client -> client.clusterIds().next());
            for (int node = 0; node < COUNT; node++) {
                nodes.wipe(node);
                nodes.start(node, PRESENT, READMIT, "--strict-bootstrap");
                nodes.awaitReady(node);
            }

            long acknowledged = 0;
            for (ChildProcess load : loads) {
                acknowledged += finish(load);
            }
            assertThat(value(nodes)).isEqualTo(acknowledged);
            assertThat(UpgradeIT.<ClusterId>ask(
                            nodes, client -> client.clusterIds().next()))
                    .isEqualTo(id);

            Path file = directory.resolve("switched.backup");
            List<String> backup = List.of(
                    "-cp",
                    second,
                    "io.github.reactiveraft.cli.RaftApp",
                    "backup",
                    file.toString(),
                    "--cluster",
                    "counter",
                    "--seeds",
                    nodes.seeds()[0]);
            try (ChildProcess released =
                    ChildProcess.start(directory.resolve("raft-0.2"), ChildProcess.java("128m", backup))) {
                assertThat(released.exitCode()).as("%s", released.errLines()).isZero();
            }
            assertThat(Backups.clusterIdentity(Backups.verify(file, BackupProgress.NONE)))
                    .contains(ClusterIdentity.of(id));

            nodes.start(0, second);
            assertThat(nodes.process(0).exitCode()).isNotZero();
            assertThat(nodes.process(0).errLines()).anyMatch(line -> line.contains("has format version 3"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.4", "0.5", "0.6"})
    void membersAreUpgradedAndRolledBackUnderLoad(String release) throws IOException {
        try (NodeProcesses nodes = new NodeProcesses(directory)) {
            nodes.startAll(classPathOf(release), "--strict-bootstrap");
            ChildProcess released = load(release, classPathOf(release), nodes);
            ChildProcess present = load("now", PRESENT, nodes);
            released.awaitLine("running");
            present.awaitLine("running");
            ClusterId id = ask(nodes, client -> client.clusterIds().next());

            nodes.roll(PRESENT, "--strict-bootstrap");
            nodes.roll(classPathOf(release), "--strict-bootstrap");

            assertThat(finish(released) + finish(present)).isEqualTo(value(nodes));
            assertThat(UpgradeIT.<ClusterId>ask(
                            nodes, client -> client.clusterIds().next()))
                    .isEqualTo(id);
        }
    }

    @Test
    void membersOfRelease01AreUpgradedOneByOneUnderLoad() throws IOException {
        try (NodeProcesses nodes = new NodeProcesses(directory)) {
            nodes.startAll(first);
            ChildProcess load = load("0.1", first, nodes);
            load.awaitLine("running");

            nodes.roll(PRESENT);

            ask(nodes, client -> client.clusterIds().next());
            assertThat(finish(load)).isEqualTo(value(nodes));
            assertThat(ask(nodes, client -> client.admin().members()).addresses())
                    .hasSize(COUNT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2", "0.3", "0.4", "0.5", "0.6"})
    void backupOfAReleaseIsRestoredOnOneNodeAndTheOthersJoinEmpty(String release) throws IOException {
        try (NodeProcesses nodes = new NodeProcesses(directory)) {
            nodes.startAll(classPathOf(release));
            ask(nodes, client -> client.submit(42L));
            Backup backup = ask(
                    nodes,
                    client -> Backups.save(
                            client.admin().takeBackup(), directory.resolve("old.backup"), BackupProgress.NONE));
            for (int node = 0; node < COUNT; node++) {
                nodes.wipe(node);
            }

            ClusterIdentity restored = Backups.restore(
                    backup, NodeId.of("n0"), Members.of("n0", "n1", "n2"), nodes.data(0), BackupProgress.NONE);
            nodes.startAll(PRESENT, "--strict-bootstrap");
            IntStream.range(0, COUNT).forEach(nodes::awaitReady);
            nodes.stop(0);

            assertThat(value(nodes)).isEqualTo(42);
            assertThat(UpgradeIT.<ClusterId>ask(
                            nodes, client -> client.clusterIds().next()))
                    .isEqualTo(restored.id());
        }
    }

    @Test
    void releasedClientsUseTheGroupMainOfAHost() throws IOException {
        String address = "127.0.0.1:" + FreePorts.find(1).get(0);
        RaftSettings settings =
                RaftSettings.of(spec -> spec.cluster("counter").node("h1").members("h1"));
        RaftHost host = Objects.requireNonNull(HostServer.of(settings)
                .kind("counter", group -> new CounterStateMachine())
                .transport(RSocketRaftTransport.listening(address))
                .directory(directory.resolve("h1"))
                .warmUp(false)
                .start()
                .block(SOON));
        try (ChildProcess older = load("0.1", first, address);
                ChildProcess newer = load("0.2", second, address);
                ChildProcess latest = load("0.3", third, address)) {
            host.admin()
                    .createGroup(GroupSpec.of("main", "counter").withReplicas(1))
                    .block(SOON);
            older.awaitLine("running");
            newer.awaitLine("running");
            latest.awaitLine("running");

            long acknowledged = finish(older) + finish(newer) + finish(latest);

            assertThat(host.group("main", new CounterStateMachine())
                            .read(CounterQuery.VALUE)
                            .block(SOON))
                    .isInstanceOfSatisfying(
                            CounterResult.Value.class,
                            sum -> assertThat(sum.value()).isEqualTo(acknowledged));
        } finally {
            host.close().block(SOON);
        }
    }

    private static String classPathOf(String release) {
        return Objects.requireNonNull(Map.of("0.2", second, "0.3", third, "0.4", fourth, "0.5", fifth, "0.6", sixth)
                .get(release));
    }

    private ChildProcess load(String name, String classPath, NodeProcesses nodes) {
        return load(name, classPath, nodes.seeds());
    }

    private ChildProcess load(String name, String classPath, String... seeds) {
        List<String> arguments =
                new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath));
        arguments.add(CounterLoad.class.getName());
        arguments.addAll(List.of(seeds));
        return ChildProcess.start(directory.resolve("client-" + name), ChildProcess.java("128m", arguments));
    }

    /** Ends a load, and returns how many commands it has had acknowledged. None may have failed. */
    private static long finish(ChildProcess load) throws IOException {
        try (load) {
            load.input().close();
            String[] words = load.awaitLine("acknowledged").split(" ", 4);
            assertThat(words[3]).as("failed commands").isEqualTo("[]");
            assertThat(Long.parseLong(words[1])).isPositive();
            return Long.parseLong(words[1]);
        }
    }

    private static long value(NodeProcesses nodes) {
        return ((CounterResult.Value) ask(nodes, client -> client.read(CounterQuery.VALUE))).value();
    }

    private static <T> T ask(
            NodeProcesses nodes, Function<RaftClient<Long, CounterQuery, CounterResult>, Mono<T>> question) {
        Mono<RaftClient<Long, CounterQuery, CounterResult>> client = RSocketRaftClient.of(
                        new CounterStateMachine(), "counter")
                .seeds(nodes.seeds())
                .timeout(SOON)
                .connect();
        return Objects.requireNonNull(
                Mono.usingWhen(client, question, RaftClient::close).block(SOON));
    }
}
