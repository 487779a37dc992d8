package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.tables.ShopReleases.Former;
import io.github.reactiveraft.test.tables.ShopReleases.Later;
import io.github.reactiveraft.test.tables.ShopReleases.Payment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Requests that are repeated, and parallel consumers with skewed keys, under faults, hand-overs and a rollback. Each
 * request places one order at most, each order is credited once in another shard, and an outside database, which does
 * not notice cancellations, gets the payments of each key in their order.
 */
@Tag("slow")
class EffectsChaosTest {

    @Seeds(2)
    void paymentsHappenOnceAndInOrder(RaftClusters clusters) {
        new Run(clusters).run();
    }

    @Tag("sweep")
    @Seeds(100)
    void withManySeeds(RaftClusters clusters) {
        paymentsHappenOnceAndInOrder(clusters);
    }

    private static final class Run {

        private static final Duration PHASE = Duration.ofSeconds(8);
        private static final String WALLET_USER = "wallet";

        private final HostCluster hosts;
        private final RandomGenerator random;
        private final List<ServiceClient> clients;
        private final List<Disposable.Swap> workers = List.of(Disposables.swap(), Disposables.swap());
        private final List<String> violations = new ArrayList<>();
        private final List<Integer> acknowledged = new ArrayList<>();

        // By merchant and shard.
        private final Map<String, Long> written = new TreeMap<>();
        private final Map<String, List<Long>> running = new TreeMap<>();

        private boolean isLater;
        private boolean isWalletBroken = true;
        private int requestCount;

        Run(RaftClusters clusters) {
            random = new SplittableRandom(clusters.seed());
            hosts = clusters.hosts(
                    Map.of("shop", group -> (isLater ? Later.SERVICE : Former.SERVICE).machineFor(group)),
                    spec -> spec.snapshots(new SnapshotPolicy(500, 1 << 22, 10)));
            hosts.createGroup(Former.SERVICE.groupSpec()).block();
            clients = IntStream.range(0, 2)
                    .mapToObj(n -> Former.SERVICE.client(hosts.backgroundClient(), "shop", hosts.scheduler()))
                    .toList();
        }

        void run() {
            deploy(true);
            UUID ofWallet = newId();
            hosts.drive(place(any().withIdempotencyKey("wallet"), ofWallet, 0, WALLET_USER, "WALLET"))
                    .block();
            hosts.drive(any().submit(new ShopReleases.Flood(ofWallet))).block();
            Disposable load = Flux.merge(every(200, this::request), every(3_000, this::handOver))
                    .subscribe(none -> {}, failure -> violations.add(failure.toString()));
            hosts.chaos(PHASE).block();
            deploy(false);
            hosts.chaos(PHASE).block();
            load.dispose();

            hosts.advance(ShopReleases.RETENTION.multipliedBy(2));
            assertThat(unfinished())
                    .as("after the rollback")
                    .allMatch(key -> key.startsWith("orders " + WALLET_USER))
                    .hasSize(1);
            isWalletBroken = false;
            deploy(true);
            hosts.advance(Duration.ofSeconds(30));
            judge();
            workers.forEach(Disposable::dispose);
        }

        private Flux<?> every(int millis, Supplier<Mono<?>> action) {
            return Flux.interval(Duration.ofMillis(millis), hosts.scheduler()).flatMap(tick -> action.get(), 1_000);
        }

        private void deploy(boolean later) {
            isLater = later;
            for (String host : List.of("h1", "h2", "h3")) {
                hosts.restart(host);
                hosts.advance(Duration.ofSeconds(2));
            }
            IntStream.range(0, workers.size()).forEach(this::replace);
        }

        private Mono<?> handOver() {
            return Mono.fromRunnable(() -> replace(random.nextInt(workers.size())));
        }

        private void replace(int worker) {
            workers.get(worker)
                    .update(ShopReleases.consume(clients.get(worker), isLater, random.nextInt(1, 17), this::pay)
                            .subscribe(null, failure -> violations.add(failure.toString())));
        }

        private ServiceClient any() {
            return clients.get(random.nextInt(clients.size()));
        }

        private UUID newId() {
            return new UUID(random.nextLong(), random.nextLong());
        }

        /** Half of them are for one merchant. Some make a new id in each attempt, and so may go to any shard. */
        private Mono<?> request() {
            int number = ++requestCount;
            String merchant = "m" + (random.nextBoolean() ? 0 : random.nextInt(20));
            boolean derivesId = random.nextBoolean();
            return Flux.range(0, 3)
                    .flatMap(attempt -> Mono.delay(
                            Duration.ofMillis(random.nextBoolean() ? 0 : random.nextInt(2_000)), hosts.scheduler()))
                    .flatMap(due -> {
                        ServiceClient once = any().withIdempotencyKey("request " + number);
                        return place(once, derivesId ? once.idFor("order") : newId(), number, merchant, "CARD")
                                .doOnSuccess(none -> acknowledged.add(number))
                                .onErrorComplete(failure ->
                                        failure instanceof RaftException || (failure instanceof Refusal && !derivesId));
                    })
                    .then();
        }

        private Mono<Void> place(ServiceClient once, UUID order, int request, String merchant, String method) {
            return once.submit(new ShopReleases.Place(order, Former.SERVICE.shardOf(order), request, merchant, method));
        }

        private Mono<?> pay(String id, Payment payment) {
            if (payment.merchant().equals(ShopReleases.NOISE)) {
                return Mono.empty();
            }
            boolean fails = (payment.isWallet() && isWalletBroken) || random.nextInt(20) == 0;
            return any().submit(new ShopReleases.Credit(payment.merchant()), id)
                    .then(
                            fails
                                    ? Mono.error(new IllegalStateException("The provider fails"))
                                    : Mono.defer(() -> write(payment)));
        }

        private Mono<?> write(Payment payment) {
            String key = "orders " + payment.merchant() + " " + payment.shard();
            List<Long> ofKey = running.computeIfAbsent(key, first -> new ArrayList<>());
            if (!ofKey.isEmpty() || payment.number() > written.getOrDefault(key, 0L) + 1) {
                violations.add(payment + " began during " + ofKey + ", after " + written.get(key));
            }
            ofKey.add(payment.number());
            return Mono.delay(
                            Duration.ofMillis(random.nextInt(10) == 0 ? 2_500 : random.nextInt(200)), hosts.scheduler())
                    .doOnNext(due -> {
                        ofKey.remove(payment.number());
                        written.put(key, payment.number());
                    })
                    .cache();
        }

        private Map<String, Long> counts() {
            Map<String, Long> counts = new TreeMap<>();
            hosts.drive(any().read(new ShopReleases.Counts()))
                    .blockOptional()
                    .orElseThrow()
                    .forEach(row -> counts.merge(row.key(), row.value(), Long::sum));
            return counts;
        }

        /** The keys whose last write in the database is not that of their last order. */
        private List<String> unfinished() {
            return counts().entrySet().stream()
                    .filter(count -> count.getKey().startsWith("orders ")
                            && !count.getValue().equals(written.get(count.getKey())))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        private void judge() {
            assertThat(violations).isEmpty();
            assertThat(unfinished()).isEmpty();
            Map<String, Long> counts = counts();
            Map<String, Long> expected = new TreeMap<>();
            counts.forEach((name, count) -> {
                if (name.startsWith("orders ")) {
                    expected.put(name, count);
                    expected.merge("credits " + name.split(" ", -1)[1], count, Long::sum);
                } else if (name.startsWith("request ")) {
                    expected.put(name, 1L);
                }
            });
            acknowledged.forEach(number -> expected.put("request " + number, 1L));
            assertThat(counts).isEqualTo(expected);
            assertThat(acknowledged).hasSizeGreaterThan(20);
        }
    }
}
