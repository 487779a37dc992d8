package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.cli.RaftApp;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.rocksdb.RocksDbStore;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Searches the files of running clusters for the bytes of removed rows. */
@Tag("slow")
@Timeout(180)
class EraseTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Table<String, String> PEOPLE = Table.of("people", String.class, String.class);

    /** Only the start of a key is shared with its neighbours, and compression finds nothing to shorten in these. */
    private static final String KEY = "Qx7Zk2Vw9Jh4Tb6Ym1Rc";

    private static final String VALUE = "Lp3Gd8Ns5Fu0Ke7Wa2Ho";
    private static final String KEPT = "Bv6Mi1Xq4Cz9Ut3Ej8Sy";

    /** A table on disk notes about every sixteenth removed key, so that scans can skip it. */
    private static final int SECRET_COUNT = 100;

    record Put(String key, String value) implements Command<Void> {}

    record Remove(String key) implements Command<Void> {}

    record Take(String key) implements Command<String> {}

    record Get(String key) implements Query<String> {}

    private record Run(int exitCode, String text) {}

    private final Service service = Service.named("people")
            .table(PEOPLE)
            .voidCommand(Put.class, (put, tx) -> tx.put(PEOPLE, put.key(), put.value()))
            .voidCommand(Remove.class, (remove, tx) -> tx.remove(PEOPLE, remove.key()))
            .command(Take.class, (take, tx) -> {
                String value = tx.get(PEOPLE, take.key()).orElseThrow();
                tx.remove(PEOPLE, take.key());
                return value;
            })
            .query(Get.class, (get, view) -> view.get(PEOPLE, get.key()).orElse(""))
            .build();

    private final List<Integer> ports = FreePorts.find(3);
    private final Map<Integer, RaftNode<ServiceMessage, ServiceMessage, ServiceMessage>> nodes = new TreeMap<>();
    private Supplier<StateMachine<ServiceMessage, ServiceMessage, ServiceMessage>> machines = service::machine;
    private Mono<Void> closeOther = Mono.empty();
    private SessionPolicy sessions = SessionPolicy.defaults();
    private SnapshotPolicy snapshots = SnapshotPolicy.defaults();
    private int memberCount = 3;

    @TempDir
    private Path root = Path.of("");

    @AfterEach
    void stopAll() {
        Flux.fromIterable(nodes.values())
                .flatMap(RaftNode::close)
                .then(closeOther)
                .block(LIMIT);
    }

    @Test
    void threeNodesEraseTheirSnapshotsAndReusedSegments() throws IOException {
        snapshots = new SnapshotPolicy(snapshots.entryCount(), snapshots.byteCount(), 0);
        ServiceClient client = startAll();
        for (int round = 0; round < 4; round++) {
            putSecrets(client, "x".repeat(1_000));
            raft("snapshot --node n1");
        }
        removeSecrets(client);
        // Now the idle cluster has a snapshot of its last index.
        raft("snapshot --node n1");
        Files.writeString(root.resolve("n2/snapshot-1-1.snap.damaged"), VALUE);
        assertThat(holders(VALUE)).anyMatch(file -> file.endsWith(".log.tmp"));

        Run run = raft("erase");

        assertThat(run.exitCode()).as(run.text()).isZero();
        assertThat(run.text()).contains("n1 has erased", "n2 has erased", "n3 has erased", "earlier backups");
        assertErased();
        assertThat(files(root.resolve("n1")))
                .filteredOn(file -> file.toString().endsWith(".snap"))
                .hasSize(2);
        assertRestartKeepsRows();
    }

    @Test
    void rocksDbDropsKeysAndValuesFromAllItsFiles() {
        machines = () -> RocksDbStore.defaults().onDisk(service.machine());
        ServiceClient client = startAll();
        putSecrets(client, "");
        raft("snapshot --node n1");
        removeSecrets(client);
        raft("snapshot --node n1");
        assertThat(holders(KEY)).anyMatch(file -> file.endsWith(".sst")).anyMatch(file -> file.endsWith(".data"));
        assertThat(holders(VALUE)).anyMatch(file -> file.endsWith(".sst"));

        Run run = raft("erase");

        assertThat(run.exitCode()).as(run.text()).isZero();
        assertErased();
        assertRestartKeepsRows();
    }

    @Test
    void rocksDbErasesUnderLoadAlsoWhatAMemberHasFetched() {
        machines = () -> RocksDbStore.defaults().onDisk(service.machine());
        snapshots = new SnapshotPolicy(50, snapshots.byteCount(), 0);
        ServiceClient client = startAll();
        stop(3);
        putSecrets(client, "");
        start(3);
        assertThat(ServiceClient.of(node(3)).read(new Get("kept")).block(LIMIT)).isEqualTo(KEPT);
        raft("snapshot --node n3");
        assertThat(holders(VALUE)).anyMatch(file -> file.startsWith("n3") && file.endsWith(".sst"));
        Sinks.Empty<Void> end = Sinks.empty();
        var load = Flux.range(0, Integer.MAX_VALUE)
                .concatMap(number -> client.submit(new Put("z" + number, "")))
                .takeUntilOther(end.asMono())
                .then()
                .toFuture();
        removeSecrets(client);

        Run run = raft("erase");
        end.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        load.join();

        assertThat(run.exitCode()).as(run.text()).isZero();
        assertErased();
    }

    @Test
    void aMemberThatIsDownIsNamedAndErasesLater() {
        ServiceClient client = startAll();
        putSecrets(client, "");
        raft("snapshot --node n3");
        stop(3);
        removeSecrets(client);

        Run run = raft("erase");

        assertThat(run.exitCode()).as(run.text()).isEqualTo(3);
        assertThat(run.text()).contains("n3 has NOT erased", "not erased on n3", "repeat this command");
        assertThat(holders(VALUE)).isNotEmpty().allMatch(file -> file.startsWith("n3"));

        start(3);
        assertThat(raft("erase --json").text()).contains("\"member\":\"n3\",\"erased\":true");
        assertErased();
    }

    @Test
    void storedResultsAreNamedWhileTheyAreInNewBackups() {
        memberCount = 1;
        ServiceClient client = startAll();
        client.submit(new Put(KEY, VALUE)).block(LIMIT);
        client.submit(new Take(KEY)).block(LIMIT);

        assertThat(raft("erase").text()).contains("stored results of commands (sessions: 1), until");
        raft("backup " + root.resolve("first.backup"));
        assertThat(holders(VALUE)).contains("first.backup");

        client.submit(new Put(KEY, KEPT)).block(LIMIT);
        client.submit(new Take(KEY), "request-1").block(LIMIT);
        assertThat(raft("erase").text()).contains("results under idempotency keys");
        assertThat(holders(VALUE)).containsExactly("first.backup");
    }

    @Test
    void anIdleClusterDropsTheResultsOfSessionsThatHaveTimedOut() {
        memberCount = 1;
        sessions = sessions.withTimeout(Duration.ofSeconds(1));
        ServiceClient client = startAll();
        client.submit(new Put("kept", KEPT)).block(LIMIT);
        client.submit(new Put(KEY, VALUE)).block(LIMIT);
        client.submit(new Take(KEY)).block(LIMIT);

        node(1).admin()
                .erase(NodeId.of("n1"))
                .repeat()
                .takeUntil(erasure -> erasure.sessionsWithResults() == 0)
                .blockLast(LIMIT);

        // The session may have ended between the two snapshots of that erasure.
        assertThat(raft("erase").text()).doesNotContain("stored results");
        assertErased();
    }

    @Test
    void concurrentErasuresAllComplete() {
        memberCount = 1;
        ServiceClient client = startAll();
        putSecrets(client, "");
        removeSecrets(client);

        List<Erasure> all = Flux.range(0, 5)
                .flatMap(each -> node(1).admin().erase(NodeId.of("n1")))
                .collectList()
                .block(LIMIT);

        assertThat(all).hasSize(5).allMatch(Erasure::isComplete);
        assertErased();
    }

    @Test
    void aBusyHostErasesItsJournalAndNamesOtherDirectories() throws IOException {
        memberCount = 1;
        RaftHost host = Objects.requireNonNull(HostServer.of(settings(1))
                .kind("people", service::machineFor)
                .transport(transport(1))
                .directory(root.resolve("n1"))
                .warmUp(false)
                .start()
                .block(LIMIT));
        closeOther = host.close();
        assertThat(raft("groups create people --kind people --replicas 1").exitCode())
                .isZero();
        raft("groups create other --kind people --replicas 1");
        ServiceClient client = service.client(host, "people");
        ServiceClient other = service.client(host, "other");
        Sinks.Empty<Void> end = Sinks.empty();
        var load = Mono.defer(() -> other.submit(new Put("busy", "")))
                .repeat()
                .takeUntilOther(end.asMono())
                .then()
                .toFuture();
        while (holders(VALUE).stream().noneMatch(file -> file.contains("journal-"))) {
            putSecrets(client, "");
        }
        removeSecrets(client);

        Run run = raft("erase");

        end.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        load.join();
        assertThat(run.exitCode()).as(run.text()).isZero();
        assertThat(holders(KEY)).isEmpty();
        assertThat(holders(VALUE)).isEmpty();

        Path imported = Files.createDirectories(root.resolve("n1/import/people"));
        run = raft("erase --group people");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.text()).contains(imported + " is another directory").doesNotContain("other: ");
    }

    @Test
    void recipesInRocksDbAreErasedToo() {
        memberCount = 1;
        var machine = RocksDbStore.defaults().onDisk(new RecipeMachine());
        closeOther = Objects.requireNonNull(RaftServer.of(machine, settings(1))
                        .transport(transport(1))
                        .directory(root.resolve("n1"))
                        .warmUp(false)
                        .start()
                        .block(LIMIT))
                .close();
        raft("put people kept " + KEPT);
        raft("put people " + KEY + " " + VALUE);
        raft("snapshot");
        raft("del people " + KEY);
        assertThat(holders(VALUE)).anyMatch(file -> file.endsWith(".sst"));

        assertThat(raft("erase").exitCode()).isZero();

        assertErased();
    }

    private ServiceClient startAll() {
        IntStream.rangeClosed(1, memberCount).forEach(this::start);
        return ServiceClient.of(node(1));
    }

    private void start(int member) {
        RaftStorage storage = RaftStorage.in(root.resolve("n" + member))
                .with(StorageSettings.defaults().withSegmentBytes(64 * 1024));
        nodes.put(
                member,
                RaftServer.of(machines.get(), settings(member))
                        .transport(transport(member))
                        .storage(storage.log())
                        .warmUp(false)
                        .start()
                        .block(LIMIT));
    }

    private RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node(int member) {
        return Objects.requireNonNull(nodes.get(member));
    }

    private void stop(int member) {
        node(member).close().block(LIMIT);
        nodes.remove(member);
    }

    private RaftSettings settings(int member) {
        return RaftSettings.of(spec -> spec.cluster("shop")
                .node("n" + member)
                .members(IntStream.rangeClosed(1, memberCount)
                        .mapToObj(each -> "n" + each)
                        .toArray(String[]::new))
                .snapshots(snapshots)
                .sessions(sessions.withRequestTimeout(LIMIT)));
    }

    private RSocketRaftTransport transport(int member) {
        RSocketRaftTransport transport = RSocketRaftTransport.listening(address(member));
        for (int peer = 1; peer <= memberCount; peer++) {
            transport = transport.peer("n" + peer, address(peer));
        }
        return transport;
    }

    private String address(int member) {
        return "127.0.0.1:" + ports.get(member - 1);
    }

    private Run raft(String line) {
        String seeds =
                IntStream.rangeClosed(1, memberCount).mapToObj(this::address).collect(Collectors.joining(","));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        String options = line.startsWith("log ") ? "" : " --cluster shop --seeds " + seeds;
        int exitCode = new CommandLine(RaftApp.class).setOut(out).setErr(out).execute((line + options).split(" "));
        return new Run(exitCode, text.toString());
    }

    /** The secret keys sort after all others, so that one of them is the last key of a file of the store. */
    private static void putSecrets(ServiceClient client, String padding) {
        client.submit(new Put("kept", KEPT)).block(LIMIT);
        Flux.range(0, SECRET_COUNT)
                .flatMap(number -> client.submit(new Put("z" + number + KEY, VALUE + padding)), 4)
                .blockLast(LIMIT);
    }

    /** One value is overwritten instead. */
    private static void removeSecrets(ServiceClient client) {
        client.submit(new Put("changed", VALUE)).block(LIMIT);
        Flux.range(0, SECRET_COUNT)
                .flatMap(number -> client.submit(new Remove("z" + number + KEY)), 4)
                .blockLast(LIMIT);
        client.submit(new Put("changed", "")).block(LIMIT);
    }

    private void assertErased() {
        assertThat(raft("backup " + root.resolve("new.backup")).exitCode()).isZero();
        assertThat(holders(KEPT)).contains("new.backup");
        assertThat(holders(KEY)).isEmpty();
        assertThat(holders(VALUE)).isEmpty();
    }

    private void assertRestartKeepsRows() {
        List.copyOf(nodes.keySet()).forEach(this::stop);
        assertThat(raft("log verify " + root.resolve("n1")).text()).contains("CLEAN");
        assertThat(startAll().read(new Get("kept")).block(LIMIT)).isEqualTo(KEPT);
    }

    private List<String> holders(String text) {
        return files(root).stream()
                .filter(file -> content(file).contains(text))
                .map(file -> root.relativize(file).toString())
                .toList();
    }

    /** {@code Files.walk} would fail if a running node renamed a file meanwhile. */
    private static List<Path> files(Path path) {
        String[] names = path.toFile().list();
        return names == null
                ? List.of(path)
                : Stream.of(names)
                        .flatMap(name -> files(path.resolve(name)).stream())
                        .toList();
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException deleted) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
