package io.github.reactiveraft.system.hosts;

import static io.github.reactiveraft.system.hosts.LocalHosts.await;
import static io.github.reactiveraft.system.hosts.LocalHosts.until;
import static io.github.reactiveraft.system.hosts.LocalHosts.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.ReportedProblem;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.processes.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Two single nodes become hosts, as the report of the first one advises. */
@Tag("slow")
class AdoptionAdviceTest {

    private final List<Integer> ports = FreePorts.find(2);
    private final Map<String, Mono<Void>> running = new TreeMap<>();

    @TempDir
    Path root = Path.of("given by JUnit");

    @AfterEach
    void stopAll() {
        running.values().forEach(LocalHosts::await);
    }

    @Test
    void otherMembersAreRestartedAsHostsToo() {
        RaftNode<Long, Long, Long> node = restartAsNode("n1");
        restartAsNode("n2");
        until(() -> node.health().isReady());
        await(node.submit(7L));

        RaftHost first = restartAsHost("n1");
        assertThat(first.reportedProblems())
                .filteredOn(problem -> problem.code().equals("ADOPTING"))
                .singleElement()
                .matches(problem -> problem.sentence().contains("restart the others too"));

        RaftHost second = restartAsHost("n2");

        until(() -> isWell(first) && isWell(second));
        assertThat(value(first.group("sum", new SumMachine()).submit(1L))).isEqualTo(8);
    }

    /** The machine of the test may cause warnings. */
    private static boolean isWell(RaftHost host) {
        return host.health().isReady()
                && host.reportedProblems().stream()
                        .map(ReportedProblem::severity)
                        .allMatch("WARNING"::equals);
    }

    private RaftNode<Long, Long, Long> restartAsNode(String name) {
        RaftNode<Long, Long, Long> node =
                value(stopped(name).server(new SumMachine()).start());
        running.put(name, node.close());
        return node;
    }

    private RaftHost restartAsHost(String name) {
        RaftHost host = value(
                stopped(name).host().kind("sum", group -> new SumMachine()).start());
        running.put(name, host.close());
        return host;
    }

    private NodeConfig stopped(String name) {
        Optional.ofNullable(running.remove(name)).ifPresent(LocalHosts::await);
        return NodeConfig.of(Map.of(
                "cluster",
                "shop",
                "node",
                name,
                "members",
                "n1=127.0.0.1:" + ports.get(0) + ",n2=127.0.0.1:" + ports.get(1),
                "directory",
                root.resolve(name).toString(),
                "warm-up",
                "false"));
    }
}
