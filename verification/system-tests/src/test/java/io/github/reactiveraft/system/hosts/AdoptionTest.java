package io.github.reactiveraft.system.hosts;

import static io.github.reactiveraft.system.hosts.LocalHosts.await;
import static io.github.reactiveraft.system.hosts.LocalHosts.until;
import static io.github.reactiveraft.system.hosts.LocalHosts.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Hosts that are started on the directories of single nodes. */
class AdoptionTest {

    private static final Table<String, Integer> COUNTS = Table.of("counts", String.class, Integer.class);

    record Count(String key) implements Command<Integer> {}

    private final List<Integer> ports = FreePorts.find(4);
    private final Map<Integer, Mono<Void>> running = new TreeMap<>();
    private final Map<String, String> options = new HashMap<>();

    @TempDir
    Path root;

    private static ServiceBuilder counting(String name) {
        return Service.named(name)
                .table(COUNTS)
                .command(
                        Count.class,
                        (count, tx) -> tx.put(
                                COUNTS, count.key(), tx.get(COUNTS, count.key()).orElse(0) + 1));
    }

    private String address(int member) {
        return "127.0.0.1:" + ports.get(member - 1);
    }

    private Path directory(int member) {
        return root.resolve("n" + member);
    }

    /** The settings of a cluster that began with n1 alone, so that only its log has all addresses. */
    private NodeConfig config(int member) {
        stop(member);
        Map<String, String> settings = new HashMap<>(options);
        settings.putAll(Map.of(
                "cluster",
                "shop",
                "node",
                "n" + member,
                "members",
                "n1=" + address(1),
                "listen",
                address(member),
                "directory",
                directory(member).toString(),
                "strict-bootstrap",
                "true",
                "election-timeout",
                "200ms",
                "snapshot-trailing-entries",
                "1",
                "warm-up",
                "false"));
        return NodeConfig.of(settings);
    }

    private <C, Q, R> RaftNode<C, Q, R> node(int member, StateMachine<C, Q, R> machine) {
        RaftNode<C, Q, R> node = value(config(member).server(machine).start());
        running.put(member, node.close());
        return node;
    }

    private RaftHost host(int member, UnaryOperator<HostServer> kinds) {
        RaftHost host = value(kinds.apply(config(member).host()).start());
        running.put(member, host.close());
        return host;
    }

    private RaftHost sumHost(int member) {
        return host(member, server -> server.kind("sum", group -> new SumMachine()));
    }

    private static HostServer withThreeKinds(HostServer server) {
        return server.kind("orders", counting("orders").build()::machineFor)
                .kind("shop", counting("shop").build()::machineFor)
                .kind("recipes", group -> new RecipeMachine());
    }

    private void stop(int member) {
        Optional.ofNullable(running.remove(member)).ifPresent(LocalHosts::await);
    }

    @AfterEach
    void stopAll() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }

    @Test
    void clientOfTheNodesGoesOnWithTheSameLogWhileTheGroupMoves() {
        RaftNode<Long, Long, Long> first = node(1, new SumMachine());
        IntStream.of(2, 3).forEach(member -> node(member, new SumMachine()));
        await(first.admin()
                .members()
                .flatMapMany(now -> first.admin()
                        .changeMembers(
                                now.with("n2").at("n2", address(2)).with("n3").at("n3", address(3)))));
        RaftClient<Long, Long, Long> client = value(RSocketRaftClient.of(new SumMachine(), "shop")
                .seeds(address(1), address(2), address(3))
                .timeout(Duration.ofSeconds(30))
                .connect());
        running.put(0, client.close());
        await(Flux.range(0, 20).concatMap(count -> client.submit(1L)));
        Flux.just("n1", "n2", "n3")
                .concatMap(name -> client.admin().takeSnapshot(NodeId.of(name)))
                .blockLast();
        Optional<ClusterId> id = first.clusterIdentity().map(ClusterIdentity::id);

        // A rolling deploy stops at the first host, and can be rolled back.
        assertThat(sumHost(3).health().reason()).contains("waits until all of [n1, n2, n3] run as hosts");
        assertThat(value(client.submit(1L))).isEqualTo(21);
        assertThat(value(node(3, new SumMachine()).read(0L))).isEqualTo(21);

        List<RaftHost> hosts = IntStream.of(3, 2, 1).mapToObj(this::sumHost).toList();
        assertThat(value(client.submit(1L))).isEqualTo(22);
        until(() -> hosts.stream().allMatch(host -> host.health().isReady()));
        HostAdmin admin = hosts.get(0).admin();
        await(admin.createGroup(GroupSpec.of("sum", "sum")));
        assertThat(value(admin.placement()).groups().values())
                .map(GroupStatus::clusterId)
                .containsExactly(id);
        StepVerifier.create(admin.createGroup(GroupSpec.of("main", "sum"))).verifyError(RaftException.Rejected.class);

        sumHost(4);
        await(admin.addHost(NodeId.of("n4"), address(4))
                .thenMany(admin.moveGroup(GroupSpec.of("sum", "sum").withHosts("n4"))));
        assertThat(value(client.submit(1L))).isEqualTo(23);
        assertThat(value(sumHost(4).group("sum", new SumMachine()).submit(1L))).isEqualTo(24);
        assertThatThrownBy(() -> node(1, new SumMachine())).hasMessageContaining("group _hosts");
        RaftHost emptied = sumHost(1);
        until(() -> emptied.health().isReady());
        assertThat(emptied.replica("sum")).isEmpty();
    }

    @Test
    void adoptionThatWasGivenUpCanBeTriedAgainAsTheHostAdvises() throws IOException {
        RaftNode<Long, Long, Long> first = node(1, new SumMachine());
        RaftNode<Long, Long, Long> second = node(2, new SumMachine());
        await(first.admin().changeMembers(Members.of("n1", "n2").at("n2", address(2))));
        await(first.submit(5L).then(second.read(0L)));
        assertThat(sumHost(2).health().reason()).contains("delete the directory _hosts of each");

        assertThat(value(node(2, new SumMachine()).submit(1L))).isEqualTo(6);
        Files.move(directory(2).resolve("_hosts"), root.resolve("deleted"));

        sumHost(1);
        assertThat(value(sumHost(2).group("sum", new SumMachine()).submit(1L))).isEqualTo(7);
    }

    @Test
    void erasureNamesTheFilesOfANodeThatWereNotAdopted() throws IOException {
        await(sumHost(1).admin().createGroup(GroupSpec.of("sum", "sum").withReplicas(1)));
        stop(1);
        Path catalog = Files.move(directory(1), root.resolve("catalog"));
        await(node(1, new SumMachine()).submit(5L));
        stop(1);
        Files.move(catalog, directory(1).resolve("_hosts"));

        RaftHost host = sumHost(1);
        until(() -> host.health().reason().contains("cannot adopt it"));

        assertThat(value(host.group("_hosts", new SumMachine()).admin().erase(host.id()))
                        .leftovers())
                .anyMatch(leftover -> leftover.contains("has the data of a single node"));
    }

    @Test
    void learnersAndPreferredLeadersStayWhatTheyAre() {
        RaftNode<Long, Long, Long> first = node(1, new SumMachine());
        RaftNode<Long, Long, Long> second = node(2, new SumMachine());
        await(first.admin()
                .changeMembers(
                        Members.of("n1").withLearner("n2").at("n2", address(2)).ledBy("n1")));
        await(first.submit(1L).then(second.read(0L)));

        List<RaftHost> hosts = IntStream.of(2, 1).mapToObj(this::sumHost).toList();
        until(() -> hosts.stream().allMatch(host -> host.health().isReady()));
        RaftHost host = hosts.get(0);
        await(host.admin()
                .createGroup(GroupSpec.of("sum", "sum").withReplicasUpTo(3))
                .thenMany(host.admin().awaitBalance()));

        assertThat(value(host.group("sum", new SumMachine()).admin().members()))
                .hasToString("[n1] led by [n1], learners [n2]");
    }

    /** So many files are still at the top, where they were before the move. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 99})
    void interruptedMoveIsCompleted(int unmovedCount) throws IOException {
        RaftNode<Long, Long, Long> node = node(1, new SumMachine());
        await(node.submit(5L).then(node.admin().takeSnapshot()).then(node.submit(2L)));
        Files.writeString(directory(1).resolve("notes.txt"), "not the node's");
        RaftHost host = sumHost(1);
        until(() -> host.replica("sum").isPresent() && host.health().isReady());
        Path group = directory(1)
                .resolve("groups")
                .resolve(host.replica("sum").orElseThrow().group().toString());
        stop(1);
        Path unfinished = Files.move(group, Path.of(group + ".adopting"));
        try (Stream<Path> files = Files.list(unfinished)) {
            for (Path file : files.filter(each -> !each.endsWith("identity") && !each.endsWith("lock"))
                    .sorted()
                    .limit(unmovedCount)
                    .toList()) {
                Files.move(file, directory(1).resolve(file.getFileName()));
            }
        }

        assertThatThrownBy(() -> node(1, new SumMachine())).isInstanceOf(RaftException.Fatal.class);
        assertThat(value(sumHost(1).group("sum", new SumMachine()).submit(1L))).isEqualTo(8);
        stop(1);
        assertThat(RaftStorage.in(group).inspect().findings()).isEmpty();
        assertThat(directory(1).resolve("notes.txt")).exists();
        assertThat(directory(1).resolve("last-sync")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"heap, false", "heap, true", "rocksdb, true"})
    void dataOfAServiceIsToldFromOtherKinds(String store, boolean hasSnapshot) {
        options.put("store", store);
        var node = node(1, counting("orders").build().machine());
        await(ServiceClient.of(node)
                .submit(new Count("a"))
                .then(hasSnapshot ? node.admin().takeSnapshot() : Mono.empty()));
        Service sharded = counting("orders")
                .shards(2)
                .shardKey(COUNTS)
                .shardKey(Count.class, "key")
                .build();

        assertThatThrownBy(() -> host(1, server -> server.kind("orders", sharded::machineFor)))
                .hasMessageContaining("none of its kinds can read the data");
        RaftHost host = host(1, AdoptionTest::withThreeKinds);
        ServiceClient orders = counting("orders").build().client(host);
        assertThat(value(orders.submit(new Count("a")))).isEqualTo(2);

        // The newcomer gets the snapshot that the single node has written.
        host(2, AdoptionTest::withThreeKinds);
        await(host.admin()
                .addHost(NodeId.of("n2"), address(2))
                .thenMany(
                        host.admin().moveGroup(GroupSpec.of("orders", "orders").withHosts("n2"))));
        assertThat(value(orders.submit(new Count("a")))).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"heap, false", "rocksdb, true"})
    void dataOfTheRecipesIsToldFromServices(String store, boolean hasSnapshot) {
        options.put("store", store);
        var node = node(1, new RecipeMachine());
        await(Recipes.over(node)
                .counter("a")
                .add(3)
                .then(hasSnapshot ? node.admin().takeSnapshot() : Mono.empty()));

        RaftHost host = host(1, AdoptionTest::withThreeKinds);
        assertThat(value(Recipes.over(host.group("recipes", new RecipeMachine()))
                        .counter("a")
                        .add(1)))
                .isEqualTo(4);
    }

    @Test
    void recoveryIsCompletedByANode() {
        RaftNode<Long, Long, Long> first = node(1, new SumMachine());
        node(2, new SumMachine());
        await(first.admin()
                .members()
                .flatMapMany(now -> first.admin().changeMembers(now.with("n2").at("n2", address(2))))
                .then(first.submit(5L)));
        stopAll();
        LostMajority.of(List.of(RaftStorage.in(directory(1)))).unsafeRecover();

        assertThatThrownBy(() -> sumHost(1)).hasMessageContaining("it is being recovered");
        assertThat(value(node(1, new SumMachine()).submit(1L))).isEqualTo(6);
        assertThat(value(sumHost(1).group("sum", new SumMachine()).submit(1L))).isEqualTo(7);
    }

    @Test
    void firstMemberThatHasLostItsDiskGivesWayToItsFormerCluster() throws IOException {
        RaftNode<Long, Long, Long> first = node(1, new SumMachine());
        RaftNode<Long, Long, Long> second = node(2, new SumMachine());
        await(first.admin().changeMembers(Members.of("n1", "n2").at("n2", address(2))));
        await(first.submit(5L).then(second.read(0L)));
        stopAll();
        Files.move(directory(1), root.resolve("lost"));
        RaftNode<Long, Long, Long> alone = node(1, new SumMachine());
        assertThat(value(alone.submit(1L))).isEqualTo(1);

        node(2, new SumMachine());

        until(() ->
                alone.status().problem().isPresent() && alone.status().leader().isEmpty());
        assertThat(alone.health().isReady()).isFalse();
        assertThat(alone.diagnosis().sentence()).contains("but n2 knows it with another directory");
    }

    @Test
    void moveThatWasNeverDecidedGetsNoFiles() throws IOException {
        await(node(1, new SumMachine()).submit(5L));
        Path earlier = Files.createDirectories(directory(1).resolve("groups/sum.7.adopting"));

        assertThat(value(sumHost(1).group("sum", new SumMachine()).submit(1L))).isEqualTo(6);

        assertThat(List.of(earlier, earlier.resolveSibling("sum.7"))).noneMatch(Files::exists);
    }

    @Test
    void machineThatBlocksIsNoGuessAmongOtherKinds() {
        class AnyBytes extends SumMachine implements BlockingStateMachine<Long, Long, Long> {
            @Override
            public void clear() {}

            @Override
            public Codec<Long> commandCodec() {
                return Codec.of(delta -> new byte[1], bytes -> 0L);
            }
        }
        await(ServiceClient.of(node(1, counting("orders").build().machine())).submit(new Count("a")));

        assertThatThrownBy(() -> host(
                        1,
                        server -> server.kind("renamed", counting("renamed").build()::machineFor)
                                .kind("notes", group -> new AnyBytes())))
                .hasMessageContaining("nothing proves that the data is of the kind notes");
    }

    @Test
    void whatCannotBeAdoptedStaysANode() {
        options.put("max-feature-level", "0");
        await(node(1, new SumMachine()).submit(5L));
        options.clear();
        assertThatThrownBy(() -> sumHost(1)).hasMessageContaining("it has no cluster id");

        RaftNode<Long, Long, Long> switched = node(1, new SumMachine());
        until(() -> switched.clusterIdentity().isPresent());
        assertThatThrownBy(() -> host(
                        1, server -> server.kind("a", group -> new SumMachine()).kind("b", group -> new SumMachine())))
                .hasMessageContaining("could be of any of the kinds [a, b]");
        assertThat(value(node(1, new SumMachine()).submit(1L))).isEqualTo(6);
    }
}
