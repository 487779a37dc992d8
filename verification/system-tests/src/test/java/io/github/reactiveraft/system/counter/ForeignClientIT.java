package io.github.reactiveraft.system.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The open protocol (docs/reference/protocol.md), spoken from JavaScript by programs that share nothing with this
 * project.
 */
@Tag("process")
class ForeignClientIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final JsonMapper JSON = new JsonMapper();

    record Key(String show, int seat) {}

    record Seat(String customer) {}

    record Hold(String show, int seat, String customer) implements Command<Seat> {}

    record Release(String show, int seat) implements Command<Boolean> {}

    private static final Table<Key, Seat> SEATS = Table.of("seats", Key.class, Seat.class);

    private static final Service SERVICE = Service.named("seats")
            .table(SEATS)
            .consumer(DurableConsumer.of("mailer", Seat.class))
            .command(Hold.class, (hold, tx) -> {
                Key key = new Key(hold.show(), hold.seat());
                if (tx.get(SEATS, key).isPresent()) {
                    throw new Refusal("taken");
                }
                tx.emit(new Seat(hold.customer()));
                return tx.put(SEATS, key, new Seat(hold.customer()));
            })
            .command(Release.class, (release, tx) -> tx.remove(SEATS, new Key(release.show(), release.seat())))
            .build();

    @TempDir
    private Path directory = Path.of("given by JUnit");

    /** @param first which member the script is to try first */
    private ChildProcess start(NodeScripts scripts, String name, CounterCluster cluster, int first) {
        List<String> addresses = new ArrayList<>(cluster.addresses());
        Collections.rotate(addresses, -first);
        addresses.add(0, "counter");
        return scripts.start(directory, name, addresses);
    }

    private static JsonNode report(ChildProcess script) {
        assertThat(script.exitCode()).as(() -> script.errLines().toString()).isZero();
        List<String> lines = script.outLines();
        return JSON.readTree(lines.get(lines.size() - 1));
    }

    private static void await(String what, BooleanSupplier condition) {
        boolean isSo = Flux.interval(Duration.ofMillis(20))
                .onBackpressureDrop()
                .take(TIMEOUT)
                .toStream(1)
                .anyMatch(tick -> condition.getAsBoolean());
        assertThat(isSo).as(what).isTrue();
    }

    @Test
    void everyOperationDoesWhatTheProtocolSays() throws Exception {
        NodeScripts scripts = NodeScripts.installed(directory);
        try (CounterCluster cluster = new CounterCluster(directory)) {
            cluster.awaitWhole();
            try (ChildProcess script = start(scripts, "operations.js", cluster, 0)) {
                JsonNode report = report(script);

                assertThat(report.get("leader").asString()).matches("\\d+ n[123] 127\\.0\\.0\\.1:\\d+");
                assertThat(report.get("sameTicket").toString())
                        .as("sent four times, to all members")
                        .isEqualTo("[5,5,5,5]");
                assertThat(report.get("nextTicket").asLong()).isEqualTo(12);
                assertThat(report.get("withoutTicket").toString()).isEqualTo("[13,14]");
                assertThat(report.get("read").asLong()).isEqualTo(14);
                assertThat(report.get("local").get("index").asLong()).isPositive();
                assertThat(report.get("watch").get("seen").toString())
                        .matches("\\[\\{\"index\":\\d+,\"value\":5},\\{\"index\":\\d+,\"value\":12},"
                                + "\\{\"index\":\\d+,\"value\":13}]");
                assertThat(report.get("watch").get("unasked").asLong()).isZero();
                assertThat(report.get("refused").asString()).isEqualTo("REJECTED");
            }
        }
    }

    @Test
    void serviceIsCalledAndFollowedWithoutItsClasses() throws Exception {
        NodeScripts scripts = NodeScripts.installed(directory);
        String address = "127.0.0.1:" + FreePorts.find(1).get(0);
        RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node = RaftServer.of(
                        SERVICE.machine(),
                        RaftSettings.of(s -> s.cluster("seats").node("n1").members("n1")))
                .transport(RSocketRaftTransport.listening(address))
                .storage(new MemoryStorage())
                .warmUp(false)
                .start()
                .blockOptional(TIMEOUT)
                .orElseThrow();
        try {
            ServiceClient.of(node).submit(new Hold("lear", 1, "ann")).block(TIMEOUT);
            try (ChildProcess script = scripts.start(directory, "service.js", List.of("seats", address))) {
                assertThat(report(script)).isEqualTo(JSON.readTree("""
                        {"held": {"result": {"customer": "bob"}},
                         "refused": {"refused": {"raft-Message": {"text": "taken"}}},
                         "rejected": "REJECTED Hold.customer: the field is missing",
                         "numbers": [3, 4, 5],
                         "copy": [[{"seat": 2, "show": "lear"}, {"customer": "bob"}],
                                  [{"seat": 3, "show": "lear"}, {"customer": "cy"}],
                                  [{"seat": 4, "show": "lear"}, {"customer": "dee"}]],
                         "mailed": ["ann", "bob", "cy", "dee"],
                         "acknowledged": true,
                         "waiting": 0}"""));
            }
        } finally {
            node.close().block(TIMEOUT);
        }
    }

    /** Each add is answered with the value, so one that was executed twice, or lost, would show. */
    @Test
    void addsAreDoneOnceThoughTheLeaderIsKilled() throws Exception {
        NodeScripts scripts = NodeScripts.installed(directory);
        try (CounterCluster cluster = new CounterCluster(directory)) {
            cluster.awaitWhole();
            int killed = cluster.awaitLeader();
            try (ChildProcess script = start(scripts, "adds.js", cluster, killed)) {
                script.awaitLine("adding");
                CounterClient survivor = cluster.client((killed + 1) % CounterCluster.NODE_COUNT);

                cluster.kill(killed);
                long before = survivor.value()
                        .repeatWhenEmpty(rounds -> rounds.delayElements(Duration.ofMillis(50)))
                        .blockOptional(TIMEOUT)
                        .orElseThrow();
                await(
                        "adds without the leader",
                        () -> survivor.value().blockOptional(TIMEOUT).orElse(0L) > before);
                script.input().close();

                JsonNode report = report(script);
                List<Long> values =
                        report.get("values").valueStream().map(JsonNode::asLong).toList();
                assertThat(values)
                        .isEqualTo(
                                LongStream.rangeClosed(1, values.size()).boxed().toList());
                assertThat(survivor.value().block(TIMEOUT)).isEqualTo(values.size());
                assertThat(report.get("repeatCount").asLong()).isPositive();
            }
        }
    }
}
