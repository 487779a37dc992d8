package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** The procedures of docs/operate/hosts.md, with hosts on real sockets. */
@Timeout(120)
class HostCommandsTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    record Greet() implements Query<String> {}

    record Hang(int number) implements Command<Void> {}

    private final Semaphore hanging = new Semaphore(0);
    private int maxFeatureLevel = Integer.MAX_VALUE;
    private final Service greeter = Service.named("greeter")
            .handlerTimeout(Duration.ofMillis(200))
            .voidCommand(Hang.class, (hang, tx) -> hanging.acquireUninterruptibly())
            .query(Greet.class, (greet, view) -> "hello")
            .build();
    private final List<Integer> ports = FreePorts.find(5);
    private final Map<Integer, RaftHost> running = new TreeMap<>();
    private int initialCount;

    @TempDir
    private Path root = Path.of("given by JUnit");

    @AfterEach
    void stopAll() {
        hanging.release(2);
        Flux.fromIterable(running.values()).flatMap(RaftHost::close).blockLast(LIMIT);
    }

    @Test
    void restoreCanBeRepeatedAndNeverReplacesAGroup() throws IOException {
        bootstrap(1);
        raft("groups create a --kind echo --shards 2 --replicas 1").done();
        raft("groups create b --kind echo --hosts h1").done();
        write("a.1of2", "saved");
        raft("groups backup DIR/all").done();
        assertThat(raft("groups backup DIR/all").failed(2)).contains("not empty");
        assertThat(raft("groups delete a").failed(1)).contains("all 2 shards", "Nothing was deleted");
        assertThat(raft("groups delete a.0of2 --yes").failed(2)).contains("one shard");
        assertThat(raft("groups --cluster test delete a --yes").failed(2)).contains("options after");
        assertThat(raft("groups delete a --yes --cluster-id " + "1".repeat(32)).failed(1))
                .contains("cluster id");
        assertThat(raft("groups delete a", "a\n").done()).contains("is deleted");

        String restore = "groups restore DIR/all --directory DIR/h1";
        assertThat(raft(restore).failed(1)).contains("The group b exists");
        assertThat(raft("groups").out()).contains("h1 (pinned)").doesNotContain("a.0of2");
        assertThat(raft("groups restore DIR/all a --directory DIR/all").failed(2))
                .contains("not the directory");
        // These two leave what interruptions after and during the unpacking leave.
        assertThat(raft(restore + " a --replicas 3").failed(1)).contains("needs 3 hosts");
        Files.move(root.resolve("h1/import/a.1of2"), root.resolve("h1/import/a.1of2.partial"));
        assertThat(raft(restore + " a --json").done()).contains("{\"done\":\"restore\",\"name\":\"a\"}");
        assertThat(read("a.1of2")).isEqualTo("saved");
        write("a.1of2", "later");
        assertThat(raft(restore + " a").done()).contains("from this backup before");
        assertThat(read("a.1of2")).isEqualTo("later");

        Files.createDirectory(root.resolve("h1/import/c"));
        assertThat(raft(restore + " b --as c").failed(2)).contains("not made by this command");
        Files.copy(
                root.resolve("all/b.backup"), root.resolve("all/a.0of2.backup"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(raft(restore + " a --as d").failed(1)).contains("not the file that the manifest lists");
        Files.writeString(root.resolve("all/manifest.json"), "{\"format\":1}");
        assertThat(raft(restore).failed(2)).contains("is damaged");
    }

    @Test
    void featureLevelOneHoldsBackTheSwitchOfAService() {
        maxFeatureLevel = 1;
        bootstrap(1);
        raft("groups create a --kind greeter --replicas 1").done();
        assertThat(raft("call Greet --group a").done()).contains("hello");
        assertThat(raft("service --group a").done()).contains("must not change yet", "allow feature level 2");

        stop(1);
        maxFeatureLevel = 2;
        start(1);

        Flux.interval(Duration.ofMillis(100), Schedulers.boundedElastic())
                .onBackpressureDrop()
                .filter(tick -> raft("service --group a").done().contains("may change from index"))
                .blockFirst(LIMIT);
    }

    @Test
    void groupWithADisabledHandlerHasAProblem() {
        bootstrap(1);
        raft("groups create a --kind greeter --replicas 1").done();
        raft("call Greet --group a").done();

        raft("call Hang {\"number\":1} --group a").failed(6);
        raft("call Hang {\"number\":2} --group a").failed(6);

        until(now ->
                now.groups().values().stream().anyMatch(group -> group.problem().isPresent()));
        assertThat(raft("groups").out()).contains("The command Hang is not run any more");
        assertThat(raft("call Greet --group a").done()).contains("hello");
    }

    @Test
    void commandsForOneGroupTakeItsNameAndVerifyReadsAllGroups() throws IOException {
        bootstrap(1);
        raft("groups create a --kind greeter --replicas 1").done();

        assertThat(raft("call Greet --group a").done()).contains("hello");
        assertThat(raft("status --group a").done()).contains("LEADER");
        assertThat(raft("failed --retry --prefix timer/ --group a").err()).contains("no such failed work");
        raft("snapshot --group a").done();
        raft("backup DIR/a.backup --group a").done();
        for (String command : List.of("status", "call Greet", "backup DIR/none")) {
            assertThat(raft(command + " --timeout 500ms").failed(2)).contains("--group", "raft groups");
        }
        assertThat(raft("hosts --json").out()).contains("\"host\":\"h1\"", "\"groups\":1");

        Path replica = replica(1, "a");
        stop(1);
        assertThat(raft("log verify DIR/h1").done()).contains("group _hosts", "group a", "all are sound");
        Files.writeString(replica.resolve("identity"), "damaged");
        Run damaged = raft("log verify DIR/h1");
        damaged.failed(1);
        assertThat(damaged.out()).contains("damaged or unreadable: [" + replica);
    }

    @Test
    @Tag("sweep")
    void damagedReplicaAndDeadHostAreReplaced() throws IOException {
        bootstrap(3);
        raft("groups create a --kind echo").done();
        write("a", "kept");
        until(Placement::isBalanced);
        raft("hosts pause").done();
        assertThat(raft("hosts").done()).contains("paused");
        assertThat(raft("transfer h2 --group a").done()).contains("h2 leads");
        raft("hosts resume").done();

        Path replica = replica(2, "a");
        stop(2);
        Files.writeString(replica.resolve("identity"), "damaged");
        start(2);
        until(now -> now.problems().toString().contains("Group a on h2"));
        Files.move(replica, root.resolve("damaged"));
        raft("groups restart a").done();
        until(Placement::isBalanced);

        stop(3);
        until(now -> now.problems().toString().contains("Host h3"));
        raft("hosts").failed(1);
        assertThat(raft("hosts drain h3").failed(1)).contains("add a host first");
        start(4);
        assertThat(raft("hosts add h4=" + address(4)).done()).contains("not balanced yet");
        raft("hosts drain h3").done();
        raft("hosts remove h3").done();
        assertThat(raft("groups").out()).contains("h1,h2,h4");
        raft("groups move a --hosts h4 --json").done();
        raft("hosts drain h2").done();
        raft("hosts cancel-drain h2").done();
        assertThat(raft("hosts").out()).contains("h2").doesNotContain("drain");
        assertThat(raft("status --group a --seeds " + address(1)).done()).contains("h4");
        assertThat(read("a")).isEqualTo("kept");
    }

    @Test
    @Tag("sweep")
    void groupWithoutAMajorityIsRestoredFromItsLastReplica() {
        bootstrap(5);
        raft("groups create a --kind echo --hosts h1,h4,h5").done();
        raft("groups create b --kind echo --hosts h2").done();
        write("a", "kept");
        // This waits until h1 has applied the write.
        raft("backup DIR/applied --group a --node h1").done();
        stop(4);
        stop(5);

        assertThat(raft("groups backup DIR/part --timeout 3s").failed(1)).contains("lacks [a]");
        assertThat(raft("groups restore DIR/part --directory DIR/h1").failed(1)).contains("could not be saved");
        raft("groups restore DIR/part b --as c --directory DIR/h1").done();
        raft("groups backup DIR/last a --unsafe-local --timeout 3s").done();
        start(4, root.resolve("empty4"));
        String replace = "groups unsafe-replace --directory DIR/h1 ";
        assertThat(raft(replace + "b DIR/part/b.backup --accept-data-loss").failed(1))
                .contains("has a leader");
        assertThat(raft(replace + "a DIR/part/b.backup --accept-data-loss").failed(2))
                .contains("not of a");
        assertThat(raft(replace + "a --accept-data-loss").failed(2)).contains("name a backup");
        assertThat(raft(replace + "a DIR/last/a.backup").failed(1)).contains("would be lost");
        start(5, root.resolve("empty5"));
        raft(replace + "a DIR/last/a.backup --accept-data-loss").done();

        assertThat(read("a")).isEqualTo("kept");
    }

    @Test
    @Tag("sweep")
    void groupWithoutAMajorityGoesOnFromARecoveredReplica() throws IOException {
        bootstrap(3);
        raft("groups create a --kind echo --hosts h1,h2").done();
        write("a", "kept");
        Path survivor = replica(1, "a");
        Path lost = replica(2, "a");
        stop(2);
        stop(1);
        Files.move(lost, root.resolve("lost"));

        Files.move(survivor, Files.createDirectory(root.resolve("h1/import")).resolve("a"));
        raft("log unsafe-recover DIR/h1/import/a --accept-data-loss").done();
        start(1);
        start(2);
        until(now -> first().health().isReady() && now.hosts().values().stream().allMatch(HostStatus::isUp));
        raft("groups unsafe-replace a --directory DIR/h1 --accept-data-loss").done();

        assertThat(read("a")).isEqualTo("kept");
    }

    @Test
    @Tag("sweep")
    void backupOfASingleNodeBecomesAGroup() {
        bootstrap(3);
        RaftNode<String, String, String> old = Objects.requireNonNull(RaftServer.of(
                        new Echo(),
                        RaftSettings.of(spec -> spec.cluster("old").node("n1").members("n1")))
                .transport(RSocketRaftTransport.listening(address(5)))
                .storage(new MemoryStorage())
                .start()
                .block(LIMIT));
        try {
            old.submit("moved").block(LIMIT);
            raft("backup DIR/old.backup --cluster old --seeds " + address(5)).done();
            assertThat(raft("hosts --cluster old --seeds " + address(5)).failed(1))
                    .contains("needs hosts");
        } finally {
            old.close().block(LIMIT);
        }

        raft("groups restore DIR/old.backup --as main --kind echo --directory DIR/h2")
                .done();

        assertThat(read("main")).isEqualTo("moved");
    }

    @Test
    @Tag("sweep")
    void lastHostIsSavedWithoutTheCatalog() {
        bootstrap(3);
        raft("groups create a --kind echo").done();
        write("a", "kept");
        // This waits until h1 has applied the write.
        raft("backup DIR/applied --group a --node h1").done();
        stop(2);
        stop(3);

        raft("hosts").failed(1);
        raft("groups backup DIR/last --unsafe-local --timeout 3s").done();
        stop(1);
        initialCount = 1;
        start(1, root.resolve("new"));
        until(Placement::isBalanced);

        assertThat(raft("groups restore DIR/last --directory DIR/h1").failed(2)).contains("not the directory");
        raft("groups restore DIR/last --directory DIR/new --replicas 1").done();
        assertThat(read("a")).isEqualTo("kept");
    }

    private Run raft(String line) {
        return raft(line, "");
    }

    private Run raft(String line, String input) {
        String seeds =
                IntStream.rangeClosed(1, initialCount).mapToObj(this::address).collect(Collectors.joining(","));
        return Run.of(
                Map.of("RAFT_CLUSTER", "shop", "RAFT_SEEDS", seeds),
                input.getBytes(StandardCharsets.UTF_8),
                Stream.of(line.split(" "))
                        .map(word -> word.replace("DIR", root.toString()))
                        .toArray(String[]::new));
    }

    private void bootstrap(int count) {
        initialCount = count;
        IntStream.rangeClosed(1, count).forEach(this::start);
        until(Placement::isBalanced);
    }

    private void start(int host) {
        start(host, root.resolve("h" + host));
    }

    private void start(int host, Path directory) {
        String[] initial = IntStream.rangeClosed(1, initialCount)
                .mapToObj(each -> "h" + each)
                .toArray(String[]::new);
        RSocketRaftTransport transport = RSocketRaftTransport.listening(address(host));
        for (int peer = 1; peer <= initialCount; peer++) {
            transport = transport.peer("h" + peer, address(peer));
        }
        HostServer server = HostServer.of(
                        RaftSettings.of(spec -> (host <= initialCount ? spec.members(initial) : spec.joining())
                                .cluster("shop")
                                .node("h" + host)
                                .timing(Duration.ofMillis(40), Duration.ofMillis(200), Duration.ofMillis(400))))
                .kind("echo", group -> new Echo())
                .kind("greeter", group -> greeter.machine())
                .transport(transport)
                .directory(directory)
                .maxFeatureLevel(maxFeatureLevel)
                .warmUp(false);
        running.put(host, Objects.requireNonNull(server.start().block(LIMIT)));
    }

    private void stop(int host) {
        Objects.requireNonNull(running.remove(host)).close().block(LIMIT);
    }

    private String address(int host) {
        return "127.0.0.1:" + ports.get(host - 1);
    }

    private RaftHost first() {
        return Objects.requireNonNull(running.get(1));
    }

    private Path replica(int host, String group) {
        return root.resolve(
                "h" + host + "/groups/" + first().replica(group).orElseThrow().group());
    }

    private void until(Predicate<Placement> condition) {
        Flux.interval(Duration.ofMillis(20))
                .takeUntil(tick -> condition.test(first().placement()))
                .blockLast(LIMIT);
    }

    private void write(String group, String value) {
        first().group(group, new Echo()).submit(value).block(LIMIT);
    }

    private @Nullable String read(String group) {
        return first().group(group, new Echo()).read("").block(LIMIT);
    }
}
