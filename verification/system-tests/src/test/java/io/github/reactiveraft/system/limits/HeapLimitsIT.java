package io.github.reactiveraft.system.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.MapTransaction;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.ReplicatedMap;
import io.github.reactiveraft.system.limits.Warehouse.Put;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** Processes with a heap of 256 MiB at each limit of the manual. One that runs out of memory exits. */
@Tag("sweep")
@Timeout(900)
class HeapLimitsIT {

    private static final int MIB = 1 << 20;
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Retry PAUSES = Retry.fixedDelay(600, Duration.ofMillis(200))
            .scheduler(Schedulers.single())
            .filter(RaftException.Overloaded.class::isInstance);

    @TempDir
    Path directory;

    private final List<String> addresses =
            FreePorts.find(3).stream().map(port -> "127.0.0.1:" + port).toList();
    private final SortedMap<Integer, ChildProcess> members = new TreeMap<>();
    private Mono<Void> closing = Mono.empty();

    @AfterEach
    void noMemberHasEnded() {
        List<String> ended = members.values().stream()
                .filter(member -> !member.isAlive())
                .map(member -> member.outLines() + " " + member.errLines())
                .toList();
        members.values().forEach(ChildProcess::close);
        closing.block(SOON);
        assertThat(ended).isEmpty();
    }

    private void start(int member, String role, String store, String heap) {
        Optional.ofNullable(members.get(member)).ifPresent(former -> {
            assertThat(former.isAlive()).as("%s", former.outLines()).isTrue();
            former.close();
        });
        Path own = directory.resolve("n" + member);
        members.put(
                member,
                ChildProcess.start(
                        own,
                        ChildProcess.java(
                                heap,
                                List.of(
                                        "-XX:+UseG1GC",
                                        "-XX:TieredStopAtLevel=1",
                                        "-cp",
                                        System.getProperty("java.class.path"),
                                        Warehouse.class.getName(),
                                        role,
                                        "cluster=limits",
                                        "node=n" + member,
                                        "members="
                                                + IntStream.range(0, 3)
                                                        .mapToObj(n -> "n" + n + "=" + addresses.get(n))
                                                        .collect(Collectors.joining(",")),
                                        "directory=" + own.resolve("data"),
                                        "store=" + store,
                                        "background-bytes-per-second=8MiB",
                                        "warm-up=false"))));
    }

    private void startAll(String role, String store, String heap) {
        IntStream.range(0, 3).forEach(member -> start(member, role, store, heap));
    }

    private RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> connect() {
        var client = value(RSocketRaftClient.of(ServiceMessage.codecs(), "limits")
                .seeds(addresses.toArray(String[]::new))
                .timeout(SOON)
                .connect());
        closing = closing.then(client.close());
        return client;
    }

    /** Fails at once if a member ends. */
    private <T> T value(Mono<T> call) {
        List<ChildProcess> running = List.copyOf(members.values());
        Mono<T> end = Flux.interval(Duration.ofMillis(100), Schedulers.single())
                .any(tick -> !running.stream().allMatch(ChildProcess::isAlive))
                .then(Mono.error(new IllegalStateException("A member has ended")));
        return Objects.requireNonNull(call.or(end).block(SOON));
    }

    /** False if it is refused, which must name the remedy. */
    private static Mono<Boolean> isDone(Supplier<Mono<?>> call) {
        return Mono.defer(() -> call.get().thenReturn(true))
                .retryWhen(PAUSES)
                .onErrorReturn(failure -> String.valueOf(failure.getMessage()).contains("-Xmx"), false);
    }

    private boolean isDone(ServiceClient client, Command<?> command) {
        return value(isDone(() -> client.submit(command)));
    }

    /** The number of calls before the first refusal. */
    private static Mono<Long> fill(int most, IntFunction<Mono<?>> call) {
        return Flux.range(0, most)
                .concatMap(n -> isDone(() -> call.apply(n)))
                .takeWhile(done -> done)
                .count();
    }

    private BuiltIn.Status awaitStatus(ServiceClient client, Predicate<BuiltIn.Status> condition) {
        return value(client.read(new BuiltIn.GetStatus())
                .filter(condition)
                .repeatWhenEmpty(rounds -> rounds.delayElements(Duration.ofMillis(200), Schedulers.single())));
    }

    /** Tries smaller transactions until one is done, and so finds the largest that the budget allows. */
    private int largest(ServiceClient client, int most, IntFunction<Command<?>> command) {
        int count = most;
        while (count > 0 && !isDone(client, command.apply(count))) {
            count = count * 5 / 6;
        }
        return count;
    }

    private void largeMessages(ServiceClient client) {
        String text = "x".repeat(16 * MIB - 100);
        isDone(client, new Warehouse.Echo(text));
        value(isDone(() -> client.read(new Warehouse.Ask(text))));
        value(isDone(() -> client.submit(new Warehouse.Echo(text.substring(0, (256 << 10) - 20)), "key")));
        assertThat(countDone(300, n -> client.read(new Warehouse.Page(MIB)))).isEqualTo(300);
        countDone(50, n -> client.submit(new Warehouse.Report(MIB)));
    }

    private void empty(ServiceClient client) {
        value(Mono.defer(() -> client.submit(new Warehouse.Remove(400)))
                .repeat()
                .any(count -> count == 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"heap", "rocksdb"})
    void eachLimitOfATransactionIsDoneOrRefused(String store) {
        startAll("node", store, "256m");
        ServiceClient client = ServiceClient.of(connect());

        largeMessages(client);
        for (Put limit : List.of(
                new Put(0, 63, 0, MIB),
                new Put(0, 100_000, 0, 540),
                new Put(0, 100_000, 0, 0),
                new Put(0, 15_000, 4_090, 0),
                new Put(0, 640, 0, 100_000))) {
            assertThat(largest(
                            client, limit.count(), count -> new Put(0, count, limit.keyLength(), limit.valueBytes())))
                    .as("%s", limit)
                    .isGreaterThan(limit.count() / 10);
            empty(client);
        }
        value(client.submit(new Warehouse.Later(new Put(0, 58_000, 0, 1_000))));
        assertThat(awaitStatus(client, status -> status.timers() == 0).failed()).isOne();
        assertThat(largest(client, 64, count -> new Warehouse.Emit(count, MIB))).isPositive();
        assertThat(largest(client, 100_000, count -> new Warehouse.Emit(count, 0)))
                .isPositive();
    }

    @ParameterizedTest
    @CsvSource({"256m, 30000", "512m, 59000"})
    void largeTransactionFitsOnDisk(String heap, int rowCount) {
        startAll("node", "rocksdb", heap);

        assertThat(isDone(ServiceClient.of(connect()), new Put(0, rowCount, 0, 1_000)))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 10_000, 600_000})
    void fullHeapIsRewrittenRestoredAndEmptied(int valueBytes) {
        startAll("node", "heap", "256m");
        start(0, "node", "heap", "1g");
        var raft = connect();
        ServiceClient client = ServiceClient.of(raft);
        value(client.submit(new Warehouse.Emit(200, 1_000)));
        int step = Math.max(2, MIB / (valueBytes + 200));
        IntFunction<Mono<?>> put = n -> client.submit(new Put(n * step, step, 0, valueBytes));

        int count = value(fill(1_000, put)).intValue();
        assertThat(count).isBetween(90, 130);
        assertThat(value(fill(count, put))).isEqualTo(count);
        largest(client, 20 * step, rows -> new Put(0, rows, 0, valueBytes));
        largeMessages(client);
        startAll("node", "heap", "256m");
        Disposable worker = client.consume(
                        Warehouse.SHIPPER,
                        16,
                        Warehouse.Item::label,
                        delivery -> client.submit(new Warehouse.Echo("sent"), delivery.id()))
                .subscribe();
        awaitStatus(client, status -> status.consumers().containsValue(0L));
        worker.dispose();
        largeMessages(client);

        empty(client);
        assertThat(value(fill(5, put))).isEqualTo(5);
    }

    @Test
    void requestsThatAFullHeapCouldNotCopyAreRefused() {
        startAll("node", "heap", "96m");
        ServiceClient client = ServiceClient.of(connect());
        value(fill(1_000, n -> client.submit(new Put(n * 100, 100, 0, 10_000))));
        String text = "x".repeat(16 * MIB - 100);
        List<ServiceClient> senders =
                IntStream.range(0, 4).mapToObj(n -> ServiceClient.of(connect())).toList();

        for (int round = 0; round < 3; round++) {
            assertThat(value(Flux.fromIterable(senders)
                            .flatMap(sender -> isDone(() -> sender.submit(new Warehouse.Echo(text)))
                                    .concatWith(isDone(() -> sender.read(new Warehouse.Ask(text)))))
                            .collectList()))
                    .containsOnly(false);
        }

        empty(client);
    }

    @Test
    void migrationAndRestoreThatDoNotFitNameTheRemedy() {
        startAll("node", "heap", "256m");
        var raft = connect();
        ServiceClient client = ServiceClient.of(raft);
        value(fill(1_000, n -> client.submit(new Put(n * 100, 100, 0, 10_000))));

        startAll("migrating", "heap", "256m");
        assertThat(awaitStatus(client, status -> status.warnings().isPresent()).toString())
                .contains("-Xmx");
        assertThat(isDone(client, new Warehouse.Echo("other commands go on"))).isTrue();
        startAll("migrating", "heap", "512m");
        awaitStatus(client, status -> status.pending().isEmpty());

        start(2, "migrating", "heap", "256m");
        try (ChildProcess small = Objects.requireNonNull(members.remove(2))) {
            assertThat(small.exitCode()).isOne();
            assertThat(small.errLines()).anyMatch(line -> line.contains("does not fit into a heap of 256 MiB"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"heap", "rocksdb"})
    void tenantsOnHostsWriteAtOnce(String store) {
        startAll("host", store, "256m");
        HostClient hosts = value(RSocketRaftClient.ofHosts("limits")
                .seeds(addresses.toArray(String[]::new))
                .timeout(SOON)
                .connectToHosts());
        closing = hosts.close();
        Service service = Warehouse.service().build();
        List<ServiceClient> services = value(Flux.range(0, 12)
                .flatMap(n -> hosts.admin()
                        .createGroup(service.groupSpec("s" + n))
                        .thenReturn(service.client(hosts, "s" + n)))
                .collectList());
        List<Recipes> recipes = value(Flux.range(0, 4)
                .flatMap(n -> hosts.admin()
                        .createGroup(GroupSpec.of("r" + n, "recipes"))
                        .thenReturn(Recipes.over(hosts.group("r" + n, new RecipeMachine()))))
                .collectList());

        Flux<Long> megabytes = Flux.merge(
                Flux.fromIterable(services)
                        .flatMap(client -> fill(2, n -> client.submit(new Put(n * 900, 900, 0, 10_000)))
                                .zipWhen(
                                        large -> fill(10, n -> client.submit(new Put(2_000 + n * 100, 100, 0, 10_000))),
                                        (large, small) -> 9 * large + small)),
                Flux.fromIterable(recipes)
                        .flatMap(tenant ->
                                fill(30, n -> tenant.map("data", Codec.bytes()).put("k" + n, new byte[MIB]))));
        assertThat(value(megabytes.reduce(Long::sum))).isGreaterThan(80);

        startAll("host", store, "256m");
        services.forEach(this::empty);
        assertThat(services).allMatch(client -> isDone(client, new Put(0, 1, 0, 100)));
    }

    @Test
    void eachLimitOfTheRecipesIsDoneOrRefusedOnAFullHeap() {
        startAll("recipes", "heap", "256m");
        var raft = value(RSocketRaftClient.of(new RecipeMachine(), "limits")
                .seeds(addresses.toArray(String[]::new))
                .timeout(SOON)
                .connect());
        closing = raft.close();
        Recipes recipes = Recipes.over(raft, Duration.ofMinutes(10));
        ReplicatedMap<byte[]> map = recipes.map("data", Codec.bytes());
        IntFunction<String> longName = n -> "€".repeat(1_000) + n;
        IntFunction<Mono<?>> transaction = n -> Flux.range(0, 1_000)
                .reduce(recipes.transaction(), (writes, key) -> writes.put(map, n + "/" + key, new byte[4_000]))
                .flatMap(MapTransaction::commit);

        assertThat(countDone(10_000, n -> map.putEphemeral("e" + n, new byte[0])))
                .isEqualTo(10_000);
        assertThat(countDone(8, n -> recipes.queue("jobs", Codec.bytes()).offer(new byte[MIB])))
                .isEqualTo(8);
        assertThat(countDone(
                        2_048,
                        n -> recipes.service("web", Codec.bytes())
                                .register(new byte[4 << 10])
                                .cache(1)
                                .next()))
                .isEqualTo(2_048);
        assertThat(value(fill(100, transaction))).isBetween(15L, 30L);
        assertThat(value(recipes.locks(IntStream.range(0, 64).mapToObj(longName).toList())
                        .guard(Mono.just(true))))
                .isTrue();
        assertThat(countDone(
                        65_536 - 2_048, n -> recipes.lock(longName.apply(n)).acquire()))
                .isPositive();

        startAll("recipes", "heap", "256m");
        assertThat(value(map.entries().count())).isGreaterThan(25_000);
        assertThat(value(map.remove("0/0"))).isTrue();
    }

    /** Makes many calls at a time, up to the first refusal. */
    private long countDone(int most, IntFunction<Mono<?>> call) {
        return value(Flux.range(0, most)
                .flatMap(n -> isDone(() -> call.apply(n)), 1_024)
                .takeWhile(done -> done)
                .count());
    }
}
