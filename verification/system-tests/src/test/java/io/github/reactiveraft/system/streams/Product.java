package io.github.reactiveraft.system.streams;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.RecipeQuota;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** A node and a host over real connections, with their clients, a service, a record machine and the recipes. */
final class Product {

    static final Duration LIMIT = Duration.ofSeconds(30);

    record Touch(String key) implements Command<Long> {}

    record Touches(String key) implements Query<Long> {}

    record Touched(String key) {}

    static final Table<String, Long> TOUCHES = Table.of("touches", String.class, Long.class);
    static final DurableConsumer<Touched> CONSUMER = DurableConsumer.of("worker", Touched.class);
    static final GroupSpec GROUP = GroupSpec.of("tally", "tally").withReplicas(1);

    private static final Service SERVICE = Service.named("touches")
            .table(TOUCHES)
            .event(Touched.class)
            .consumer(CONSUMER)
            .command(Touch.class, (touch, tx) -> {
                tx.emit(new Touched(touch.key()));
                return tx.put(TOUCHES, touch.key(), tx.index());
            })
            .query(
                    Touches.class,
                    (query, view) -> view.get(TOUCHES, query.key()).orElse(0L))
            .build();

    private static final RecordMachine RECORDS = RecordMachine.of(Long.class, 0L)
            .command(Touch.class, (touch, context) -> {
                context.emit(new Touched(touch.key()));
                return context.index();
            })
            .query(Touches.class, (query, state) -> state)
            .event(Touched.class)
            .build();

    private final AtomicInteger names = new AtomicInteger();
    private final RaftClient<Long, String, Long> client;
    private final RaftHost host;
    private final HostClient hostClient;
    private final ServiceClient service;
    private final RecordClient records;
    private final Recipes recipes;
    private final LocalReplica recipesReplica;

    final RaftNode<Long, String, Long> node;

    Product(Path directory) {
        List<Integer> ports = FreePorts.find(2);
        String address = "127.0.0.1:" + ports.get(0);
        String hostAddress = "127.0.0.1:" + ports.get(1);
        node = value(RaftServer.of(new Tally(), settings("node"))
                .transport(RSocketRaftTransport.listening(address))
                .directory(directory.resolve("node"))
                .warmUp(false)
                .start());
        client = value(RSocketRaftClient.of(new Tally(), "node").seeds(address).connect());
        host = value(HostServer.of(settings("host"))
                .kind("tally", group -> new Tally())
                .kind(SERVICE.name(), SERVICE::machineFor)
                .kind("records", group -> RECORDS.machine())
                .kind("recipes", group -> new RecipeMachine())
                .transport(RSocketRaftTransport.listening(hostAddress))
                .directory(directory.resolve("host"))
                .warmUp(false)
                .start());
        hostClient = value(RSocketRaftClient.ofHosts("host").seeds(hostAddress).connectToHosts());
        Mono.when(
                        host.admin().createGroup(GROUP),
                        host.admin()
                                .createGroup(GroupSpec.of("records", "records").withReplicas(1)),
                        host.admin().createGroup(SERVICE.groupSpec().withReplicas(1)),
                        host.admin()
                                .createGroup(GroupSpec.of("recipes", "recipes").withReplicas(1)))
                .block(LIMIT);
        service = SERVICE.client(hostClient);
        records = RecordClient.of(hostClient.group("records", RECORDS.machine()));
        recipes = Recipes.over(hostClient.group("recipes", new RecipeMachine()));
        serve().block(LIMIT);
        recipesReplica = host.replica("recipes").orElseThrow();
    }

    private static RaftSettings settings(String cluster) {
        return RaftSettings.of(spec -> spec.cluster(cluster).node("n1").members("n1"));
    }

    static <T> T value(Mono<T> call) {
        return Objects.requireNonNull(call.block(LIMIT));
    }

    /** Whatever has streams. Each call gets a recipe with a new name, so that none waits for an earlier one. */
    Map<String, Supplier<Object>> targets() {
        Map<String, Supplier<Object>> all = new LinkedHashMap<>();
        all.put("node", () -> node);
        all.put("node.admin", node::admin);
        all.put("client", () -> client);
        all.put("client.admin", client::admin);
        all.put("host", () -> host);
        all.put("host.admin", host::admin);
        all.put("hostClient", () -> hostClient);
        all.put("service", () -> service);
        all.put("records", () -> records);
        all.put("recipes", () -> recipes);
        all.put("recipes.admin", recipes::admin);
        all.put("lock", () -> recipes.lock(newName()));
        all.put("locks", () -> recipes.locks(newName(), newName()));
        all.put("semaphore", () -> recipes.semaphore(newName(), 1));
        all.put("latch", () -> recipes.leaderLatch(newName()));
        all.put("instances", () -> recipes.service(newName(), Codec.int64()));
        all.put("value", () -> recipes.atomicValue(newName(), Codec.int64()));
        all.put("counter", () -> recipes.counter(newName()));
        all.put("ids", () -> recipes.ids(newName()));
        all.put("map", () -> recipes.map(newName(), Codec.int64()));
        all.put("transaction", () -> recipes.transaction().put(recipes.map(newName(), Codec.int64()), "key", 1L));
        all.put("queue", () -> recipes.queue(newName(), Codec.int64()));
        all.put("limiter", () -> recipes.rateLimiter(newName(), 1_000, Duration.ofMillis(1)));
        all.put("quota", RecipeQuota::defaults);
        Object lease = value(recipes.lock("held").acquire());
        all.put("lease", () -> lease);
        Object cache = value(recipes.map("cached", Codec.int64()).cache());
        all.put("cache", () -> cache);
        return all;
    }

    @SuppressWarnings("unchecked") // The group is of that kind.
    RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> recipesNode() {
        return (RaftNode<RecipeMessage, RecipeMessage, RecipeMessage>) recipesReplica.node();
    }

    private String newName() {
        return "name-" + names.incrementAndGet();
    }

    /** A command on each path. It shows that all threads are free, and gives watchers a change. */
    Mono<Void> serve() {
        return Mono.when(
                node.submit(1L),
                client.submit(1L),
                service.submit(new Touch("key")),
                records.submit(new Touch("key")),
                recipes.counter("served").add(1));
    }

    void close() {
        recipes.close()
                .then(Mono.when(client.close(), hostClient.close()))
                .then(Mono.when(node.close(), host.close()))
                .block(LIMIT);
    }
}
