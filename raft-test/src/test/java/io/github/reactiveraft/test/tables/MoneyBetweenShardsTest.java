package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.ShardBackup;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftClusterSpec;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Transfers between shards arrive exactly once, and a backup has each of them exactly once. */
@Tag("slow")
class MoneyBetweenShardsTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final ShardedBank bank = new ShardedBank();
    private final Service service = bank.service;
    private final List<String> names = service.groupSpec().groupNames();

    private HostCluster start(RaftClusters clusters, int hostCount) {
        HostCluster hosts = clusters.hosts(
                Map.of("bank", service::machineFor),
                spec -> spec.wrongClocks().nodes(hostCount).snapshots(new SnapshotPolicy(300, 1 << 20, 10)));
        hosts.createGroup(service.groupSpec()).then(hosts.awaitBalance()).block();
        return hosts;
    }

    private ServiceClient clientOf(HostCluster hosts, String name) {
        return service.client(hosts.backgroundClient(), name, hosts.scheduler());
    }

    private static void assertReads(HostCluster hosts, ServiceClient client, Query<Long> query, long expected) {
        StepVerifier.create(hosts.drive(client.read(query)))
                .expectNext(expected)
                .verifyComplete();
    }

    /** The load and the couriers never pause, not even while the shards are deleted and restored. */
    @Seeds(2)
    void totalNeverChanges(RaftClusters clusters) {
        HostCluster hosts = start(clusters, 4);
        useOneClock(hosts);
        ServiceClient client = clientOf(hosts, "bank");
        RandomGenerator random = new SplittableRandom(clusters.seed());
        CompletableFuture<Void> couriers = Flux.range(0, 2)
                .flatMap(
                        worker -> client.consume(ShardedBank.COURIER, delivery -> ShardedBank.credit(client, delivery)))
                .then()
                .toFuture();
        CompletableFuture<Void> load = Flux.range(0, 4)
                .flatMap(caller -> Mono.defer(() -> client.submit(new ShardedBank.Debit(
                                "a" + random.nextInt(20), "a" + random.nextInt(20), random.nextLong(1, 1_000_000))))
                        .onErrorComplete(RaftException.class)
                        .then(Mono.delay(Duration.ofMillis(150), hosts.scheduler()))
                        .repeat())
                .then()
                .toFuture();

        for (int round = 0; round < 2; round++) {
            hosts.advance(SECOND);
            BankBackup backup = backUpAmidFaultsAndMoves(hosts, random);
            backup.assertOfOneMoment();
            hosts.drive(hosts.backgroundClient().admin().deleteGroup("bank")).block();
            Mono<Void> restore =
                    hosts.createGroup(backup.unpackOn(anyHost(random).value()));
            hosts.drive(Mono.when(restore, hosts.chaos(SECOND.multipliedBy(random.nextInt(3)))))
                    .block();
        }
        hosts.advance(SECOND.multipliedBy(2));
        assertThat(load).isNotDone();
        load.cancel(false);
        hosts.advance(Duration.ofSeconds(30));

        assertThat(couriers).isNotDone();
        assertThat(hosts.drive(client.read(new ShardedBank.Count("sent"))).block())
                .isGreaterThan(30);
        assertReads(hosts, client, new ShardedBank.Total(), 0);
        couriers.cancel(false);
    }

    @Tag("sweep")
    @Seeds(100)
    void withManySeeds(RaftClusters clusters) {
        totalNeverChanges(clusters);
    }

    /**
     * A restored shard has one voter at first. If that restarted with its clock an hour ahead, leases would end early.
     */
    private static void useOneClock(HostCluster hosts) {
        NodeTime clock = hosts.simulator().host("h1").process().orElseThrow().time();
        hosts.simulator().hosts().forEach(host -> host.configure(server -> server.time(clock)));
        hosts.simulator()
                .hosts()
                .forEach(host -> host.process()
                        .orElseThrow()
                        .wallClockJump(Duration.ofMillis(clock.wallMillis()
                                - host.process().orElseThrow().time().wallMillis())));
    }

    /** Faults may spoil attempts, so the operator goes on until one counts. */
    private BankBackup backUpAmidFaultsAndMoves(HostCluster hosts, RandomGenerator random) {
        HostAdmin admin = hosts.backgroundClient().admin();
        NodeId drained = anyHost(random);
        Mono<Void> moves = admin.drainHost(drained).then(admin.cancelDrain(drained));
        Mono<BankBackup> backup = Mono.defer(
                        () -> Mono.delay(Duration.ofMillis(random.nextInt(4_000)), hosts.scheduler()))
                .flatMap(due -> BankBackup.attempt(hosts, service, random.nextBoolean()))
                .repeatWhenEmpty(Function.identity())
                .cache();
        return hosts.drive(Mono.when(backup, moves, hosts.chaos(SECOND.multipliedBy(6)))
                        .then(backup))
                .blockOptional()
                .orElseThrow();
    }

    private static NodeId anyHost(RandomGenerator random) {
        return NodeId.of("h" + random.nextInt(1, 5));
    }

    @Seeds(1)
    void holdEndsByItselfAndThenSpoilsTheBackup(RaftClusters clusters) {
        HostCluster hosts = start(clusters, 3);
        List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients = names.stream()
                .map(name -> hosts.backgroundClient().group(name, ServiceMessage.codecs()))
                .toList();
        IntFunction<Mono<Long>> late = shard ->
                clients.get(shard).admin().takeSnapshot().delaySubscription(Duration.ofSeconds(15), hosts.scheduler());
        CompletableFuture<Boolean> backup =
                ShardBackup.attempt(clients, late, true, hosts.scheduler()).toFuture();
        hosts.advance(SECOND);

        CompletableFuture<Long> deposit =
                clientOf(hosts, "bank").submit(new ShardedBank.Deposit("a", 5)).toFuture();
        hosts.advance(SECOND.multipliedBy(5));
        assertThat(deposit).isNotDone();
        hosts.advance(SECOND.multipliedBy(6));
        assertThat(deposit).isCompletedWithValue(5L);
        StepVerifier.create(hosts.drive(Mono.fromFuture(backup)))
                .expectNext(false)
                .verifyComplete();
    }

    @Seeds(1)
    void creditIsNotRepeatedAfterItsKeyWouldHaveExpired(RaftClusters clusters) {
        Service brief = bank.builder().idempotencyKeyRetention(SECOND).build();
        HostCluster hosts = clusters.hosts(Map.of("bank", brief::machineFor), RaftClusterSpec::wrongClocks);
        hosts.createGroup(brief.groupSpec()).block();
        ServiceClient client = clientOf(hosts, "bank");
        hosts.drive(Flux.range(0, 250)
                        .concatMap(n -> client.submit(new ShardedBank.Debit(bank.accountIn(0), bank.accountIn(1), 7))))
                .blockLast();
        List<Delivery<ShardedBank.Sent>> seen = new ArrayList<>();

        // The worker dies after a credit, before it can acknowledge that.
        Disposable dying = client.consume(
                        ShardedBank.COURIER,
                        delivery -> ShardedBank.credit(client, delivery)
                                .then(seen.add(delivery) && seen.size() < 230 ? Mono.empty() : Mono.never()))
                .subscribe();
        hosts.advance(SECOND.multipliedBy(10));
        dying.dispose();
        hosts.advance(SECOND.multipliedBy(20));
        // A worker that is killed acknowledges nothing, so a whole batch of 100 events can come again.
        hosts.drive(ShardedBank.credit(client, seen.get(130))).block();
        Disposable next = client.consume(ShardedBank.COURIER, delivery -> ShardedBank.credit(client, delivery))
                .subscribe();
        hosts.advance(SECOND.multipliedBy(20));

        StepVerifier.create(hosts.drive(ShardedBank.credit(client, seen.get(0))))
                .verifyComplete();
        assertReads(hosts, client, new ShardedBank.Count("from 0"), 250);
        assertReads(hosts, client, new ShardedBank.Total(), 0);
        next.dispose();
    }

    @Seeds(1)
    void consumerGetsNoRefusalThatIsNotFinal(RaftClusters clusters) {
        ServiceClient client = ServiceClient.of(
                clusters.simulated(bank.builder().quota(2_000).build()::machine, RaftClusterSpec::wrongClocks)
                        .client("c1"));
        // The number of this event is 7, and the application has appended digits.
        String id = "courier-1234567890123456701-5-7";

        StepVerifier.create(client.submit(new ShardedBank.Deposit("a", 1), id + "999"))
                .expectNext(1L)
                .verifyComplete();
        StepVerifier.create(client.submit(new ShardedBank.Deposit("a", 1), id))
                .expectNext(2L)
                .verifyComplete();
        StepVerifier.create(client.submit(new ShardedBank.Deposit("a", 2), id))
                .verifyError(RaftException.Rejected.class);
        StepVerifier.create(Flux.range(0, 300)
                        .concatMap(n -> client.submit(new ShardedBank.Deposit("b".repeat(4_000) + n, 1), id + "-" + n))
                        .then())
                .verifyError(RaftException.Rejected.class);
    }

    @Seeds(1)
    void creditGetsThroughOnceItsHandlerIsFixed(RaftClusters clusters) {
        HostCluster hosts = start(clusters, 3);
        ServiceClient client = clientOf(hosts, "bank");
        bank.isCreditBroken.set(true);
        Disposable courier = client.consume(ShardedBank.COURIER, delivery -> ShardedBank.credit(client, delivery))
                .subscribe();
        hosts.drive(client.submit(new ShardedBank.Debit("a", "b", 7))).block();
        hosts.advance(SECOND.multipliedBy(2));
        assertReads(hosts, client, new ShardedBank.Total(), -7);

        bank.isCreditBroken.set(false);
        hosts.advance(SECOND.multipliedBy(20));

        assertReads(hosts, client, new ShardedBank.Total(), 0);
        courier.dispose();
    }

    @Seeds(1)
    void stateDoesNotGrowBeyondWhatTheHeapOfItsHostAllows(RaftClusters clusters) {
        ServiceClient client = ServiceClient.of(clusters.simulated(
                        () -> {
                            StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine = service.machine();
                            machine.leaderExecution().orElseThrow().limitHeap(200);
                            return machine;
                        },
                        RaftClusterSpec::wrongClocks)
                .client("c1"));

        StepVerifier.create(client.submit(new ShardedBank.Deposit("a", 1)))
                .expectNext(1L)
                .verifyComplete();
        StepVerifier.create(client.submit(new ShardedBank.Deposit("b", 1))).verifyError(Refusal.class);
        StepVerifier.create(client.submit(new ShardedBank.Deposit("a", 1)))
                .expectNext(2L)
                .verifyComplete();
    }

    @Seeds(1)
    void eventsOfTwoTenantsHaveDifferentIds(RaftClusters clusters) {
        HostCluster hosts = start(clusters, 3);
        hosts.createGroup(service.groupSpec("other")).block();
        List<ServiceClient> tenants = List.of(clientOf(hosts, "bank"), clientOf(hosts, "other"));
        List<String> ids = new ArrayList<>();
        Disposable workers = Flux.fromIterable(tenants)
                .flatMap(tenant -> tenant.consume(
                        ShardedBank.COURIER, delivery -> Mono.fromRunnable(() -> ids.add(delivery.id()))))
                .subscribe();

        hosts.drive(Flux.fromIterable(tenants).flatMap(tenant -> tenant.submit(new ShardedBank.Debit("a", "b", 1))))
                .blockLast();
        hosts.advance(SECOND.multipliedBy(3));

        assertThat(ids).hasSize(2).allMatch(id -> id.matches("courier-1\\d{18}-\\d+-1-s\\d"));
        assertThat(ids.stream().map(id -> id.split("-", -1)[1])).doesNotHaveDuplicates();
        workers.dispose();
    }
}
