package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** The customers, the workers and the operator of {@link Orders}. */
final class OrderClients {

    private static final int ACCOUNTS = 8;
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final RandomGenerator random;
    private final Scheduler world;
    private final List<ServiceClient> clients;

    /** For each account, the numbers of its acknowledged orders. */
    private final SortedMap<Integer, SortedSet<Long>> acknowledged = new TreeMap<>();

    private final Simulation simulation;
    private String lastFailure = "";
    private String lastStatus = "";
    private int orderCount;
    private boolean isProviderDown;

    OrderClients(SimCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster) {
        this.simulation = cluster.simulation();
        this.random = simulation.random("orders");
        this.world = simulation.scheduler();
        this.clients = Stream.of("c1", "c2", "c3")
                .map(name -> ServiceClient.of(RemoteClients.ofNodes(cluster, name, Duration.ofSeconds(2)), world))
                .toList();
    }

    int operationCount() {
        return orderCount;
    }

    String lastNews() {
        return "Last failure: " + lastFailure + ". Last status: " + lastStatus;
    }

    void providerIsDown(boolean isDown) {
        isProviderDown = isDown;
    }

    private ServiceClient any() {
        return clients.get(random.nextInt(clients.size()));
    }

    /** Never ends. */
    Flux<?> load() {
        return Flux.interval(Duration.ofMillis(60), world)
                .onBackpressureDrop()
                .flatMap(tick -> order(any(), skewedAccount()).onErrorComplete(OrderClients::mayPass), 8);
    }

    private int skewedAccount() {
        return random.nextInt(3) == 0 ? 0 : random.nextInt(ACCOUNTS);
    }

    private Mono<Long> order(ServiceClient client, int account) {
        Orders.Order order = new Orders.Order(account);
        return (++orderCount % 3 == 0 ? client.submit(order, "key " + orderCount) : client.submit(order))
                .publishOn(world)
                .doOnNext(number -> Finding.requireSafety(
                        acknowledged
                                .computeIfAbsent(account, first -> new TreeSet<>())
                                .add(number),
                        () -> "Two orders of account " + account + " have the number " + number));
    }

    private static boolean mayPass(Throwable failure) {
        return failure instanceof RaftException || failure instanceof Refusal;
    }

    /** Two workers run effects in parallel, and one does not. One hands over again and again. Never ends. */
    Mono<Void> work() {
        return Mono.when(
                clients.get(0).consume(Orders.PAYMENTS, 4, Orders.Charge::account, this::charge),
                Mono.defer(() -> clients.get(1)
                                .consume(Orders.PAYMENTS.orderedBy("account"), 16, this::charge)
                                .take(Duration.ofMillis(random.nextLong(500, 10_000)), world))
                        .repeat(),
                clients.get(2).consume(Orders.PAYMENTS, this::charge));
    }

    private Mono<Long> charge(Delivery<Orders.Charge> delivery) {
        if (isProviderDown || random.nextInt(30) == 0) {
            return Mono.error(new IllegalStateException("The provider is down"));
        }
        return Mono.delay(Duration.ofMillis(random.nextInt(60)), world)
                .then(any().submit(new Orders.Charged(delivery.event().account()), delivery.id()))
                .filter(count -> count != delivery.event().number())
                .doOnNext(count -> simulation.fail(new AssertionError(delivery + " was charged in place " + count)));
    }

    /** Retries one failed row of the migration. */
    Mono<?> retry() {
        return any().submit(new BuiltIn.RetryFailed(
                        "migration/" + Orders.MIGRATION + "/" + random.nextInt(ACCOUNTS), false))
                .onErrorComplete(OrderClients::mayPass);
    }

    /** Empty if there is no answer. */
    Mono<BuiltIn.Status> status() {
        return Mono.defer(() -> any().read(new BuiltIn.GetStatus()))
                .onErrorComplete(RaftException.class)
                .publishOn(world)
                .doOnNext(status ->
                        lastStatus = List.of(status.pending(), status.tables(), status.consumers(), status.usedBytes())
                                .toString());
    }

    /** Orders and reads once. An order that is refused was served, too. */
    Mono<Void> probe(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> through) {
        return probe(ServiceClient.of(through, world));
    }

    Mono<Void> untilServed() {
        return until(Mono.defer(() -> probe(any()).thenReturn(true))).then();
    }

    private Mono<Void> probe(ServiceClient client) {
        return order(client, 0)
                .onErrorComplete(Refusal.class)
                .then(client.read(new Orders.GetCounts(0)))
                .then();
    }

    /** Completes when an order has been taken, and no event waits any more. */
    Mono<Void> recovery(boolean ofNewAccount) {
        return until(Mono.defer(() -> order(any(), ofNewAccount ? ACCOUNTS : acknowledged.firstKey())))
                .then(until(status().filter(status -> status.consumers().containsValue(0L))))
                .then();
    }

    private <T> Mono<T> until(Mono<T> attempt) {
        return attempt.doOnError(failure -> lastFailure = failure.toString())
                .onErrorResume(OrderClients::mayPass, failure -> status().then(Mono.empty()))
                .repeatWhenEmpty(rounds -> rounds.delayElements(PAUSE, world));
    }

    /**
     * Compares the accounts with the orders. A lost event shows as a charge that never comes.
     *
     * @param hasRecovered whether the migration and the consumers are known to have caught up
     */
    Mono<Void> judge(boolean hasRecovered) {
        return Flux.range(0, ACCOUNTS + 1)
                .concatMap(account -> until(Mono.defer(() -> any().read(new Orders.GetCounts(account)))
                                .filter(counts -> !hasRecovered || counts.charged() >= counts.ordered()))
                        .doOnNext(counts -> Finding.requireSafety(
                                (!hasRecovered || counts.migrated() == counts.ordered())
                                        && counts.charged() <= counts.ordered()
                                        && acknowledged
                                                .getOrDefault(account, new TreeSet<>())
                                                .tailSet(counts.ordered() + 1)
                                                .isEmpty(),
                                () -> "Account " + account + " has lost or doubled an order: " + counts)))
                .then();
    }
}
