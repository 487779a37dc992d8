package io.github.reactiveraft.test.tables;

import static io.github.reactiveraft.test.tables.Payouts.PAYMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.client.ConsumerWorker;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.tables.Payouts.Charge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Mono;

/**
 * Workers are stopped in order and replaced, while their effects take time, block and hang, and the leader is
 * overloaded and answers slowly. No effect may be repeated or overlap with one of its key, no handover may pause the
 * consumer for long, and a hanging call may hold up only its key.
 */
@Tag("slow")
class WorkersChaosTest {

    @Seeds(2)
    void nothingIsRepeatedAndNobodyElseWaits(RaftClusters clusters) {
        new Run(clusters).run();
    }

    @Tag("sweep")
    @Seeds(100)
    void withManySeeds(RaftClusters clusters) {
        nothingIsRepeatedAndNobodyElseWaits(clusters);
    }

    /** The first process cannot reach the bank, and its calls fail after any time. Orders keep coming. */
    @Seeds(2)
    void brokenProcessGivesWay(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        Payouts site = siteOn(clusters);
        int timeoutMillis = random.nextInt(100, 25_000);
        Set<Integer> paid = new TreeSet<>();
        site.orderFor("first");
        site.client("broken")
                .consume(
                        PAYMENTS,
                        256,
                        delivery -> site.after(timeoutMillis + random.nextInt(timeoutMillis / 10))
                                .then(Mono.error(new IllegalStateException("The bank does not answer"))))
                .subscribe();
        site.advance(1_000);
        site.client("healthy")
                .consume(
                        PAYMENTS,
                        256,
                        delivery -> Mono.just(paid.add(delivery.event().number())))
                .subscribe();

        for (long end = site.millis() + 45_000 + 7L * timeoutMillis; site.millis() < end && paid.isEmpty(); ) {
            site.orderFor("c" + site.orderCount());
            site.advance(random.nextInt(1_000, 3_000));
        }

        // The broken process may win a later lease, so only the orders up to the handover are certain.
        assertThat(paid).contains(1);
    }

    /** Orders of new customers come faster than the calls time out. */
    @Seeds(2)
    void brokenProcessWithAGrowingBacklogGivesWay(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        Payouts site = siteOn(clusters);
        Set<Integer> paid = new TreeSet<>();
        int pauseMillis = random.nextInt(100, 1_000);
        site.orderFor("first");
        site.client("broken")
                .consume(
                        PAYMENTS,
                        random.nextInt(8, 17),
                        delivery -> site.after(30_000)
                                .then(Mono.error(new IllegalStateException("The bank does not answer"))))
                .subscribe();
        site.advance(1_000);
        site.client("healthy")
                .consume(
                        PAYMENTS,
                        16,
                        delivery -> Mono.just(paid.add(delivery.event().number())))
                .subscribe();

        for (long end = site.millis() + 240_000; site.millis() < end && paid.isEmpty(); ) {
            site.orderFor("c" + site.orderCount());
            site.advance(random.nextInt(pauseMillis, 2 * pauseMillis));
        }

        assertThat(paid).contains(1);
    }

    /** One provider is down, and its orders come faster than they time out. The worker pays the others. */
    @Seeds(2)
    void workerThatPaysSomeOrdersKeepsItsLease(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        Payouts site = siteOn(clusters);
        Set<Integer> paid = new TreeSet<>();
        site.orderFor("down", "healthy");
        site.client("only")
                .consume(
                        PAYMENTS,
                        16,
                        delivery -> delivery.event().customer().orElseThrow().equals("healthy")
                                ? Mono.just(paid.add(delivery.event().number()))
                                : site.after(30_000).then(Mono.error(new IllegalStateException("No answer"))))
                .subscribe();

        for (int count = 1; count <= 500; count++) {
            site.orderFor(count % 100 == 0 ? "healthy" : "down " + count);
            site.advance(random.nextInt(1_400, 1_600));
        }
        site.advance(400_000);

        assertThat(paid).hasSize(6);
    }

    /** The calls of many customers time out in every process. */
    @Seeds(2)
    void healthyKeyBehindFailingOnesIsTried(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        Payouts site = siteOn(clusters);
        Set<Integer> paid = new TreeSet<>();
        int failingCount = random.nextInt(120, 400);
        boolean areThereFirst = random.nextBoolean();
        Runnable orders = () -> IntStream.rangeClosed(0, failingCount).forEach(n -> site.orderFor("c" + n));
        if (areThereFirst) {
            orders.run();
        }
        site.client("only")
                .consume(
                        PAYMENTS,
                        16,
                        delivery -> delivery.event().number() > failingCount
                                ? Mono.just(paid.add(delivery.event().number()))
                                : site.after(10_000).then(Mono.error(new IllegalStateException("No answer"))))
                .subscribe();
        if (!areThereFirst) {
            orders.run();
        }

        site.advance(100_000 + 1_000 * failingCount);

        assertThat(paid).hasSize(1);
    }

    /** Most calls fail soon, and a few only after half a minute. Many customers wait, so some call always runs. */
    @Seeds(2)
    void brokenProcessWithVariedFailuresGivesWay(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        Payouts site = siteOn(clusters);
        Set<Integer> paid = new TreeSet<>();
        IntStream.range(0, 50).forEach(n -> site.orderFor("c" + n));
        site.client("broken")
                .consume(
                        PAYMENTS,
                        256,
                        delivery -> site.after((int) Math.min(30_000, 5_000 * random.nextExponential()))
                                .then(Mono.error(new IllegalStateException("The bank does not answer"))))
                .subscribe();
        site.advance(1_000);
        site.client("healthy")
                .consume(
                        PAYMENTS,
                        256,
                        delivery -> Mono.just(paid.add(delivery.event().number())))
                .subscribe();

        site.advance(100_000);

        assertThat(paid).hasSize(50);
    }

    /** One card is refused at once, the calls for another run into a long timeout, and other orders are rare. */
    @Seeds(2)
    void failingCustomersDelayNobodyElse(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        Payouts site = siteOn(clusters);
        Map<String, Integer> failsAfter = Map.of("blocked", 50, "slow", random.nextInt(10_000, 200_000));
        Set<Integer> paid = new TreeSet<>();
        site.orderFor("blocked", "slow");
        for (String name : List.of("first", "second")) {
            site.client(name)
                    .consume(PAYMENTS, 64, delivery -> {
                        Integer millis =
                                failsAfter.get(delivery.event().customer().orElseThrow());
                        return millis == null
                                ? Mono.just(paid.add(delivery.event().number()))
                                : site.after(millis).then(Mono.error(new IllegalStateException("It has failed")));
                    })
                    .subscribe();
        }

        for (int count = 1; count <= 8; count++) {
            site.advance(random.nextInt(30_000, 90_000));
            site.orderFor("c" + count);
            site.advance(4_000);
            assertThat(paid).hasSize(count);
        }
    }

    /** A call hangs from a lease that an outage has ended. Its process is never idle, because orders keep coming. */
    @Seeds(2)
    void busyProcessWithAHangingCallGivesWay(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        Payouts site = siteOn(clusters);
        List<Integer> paid = new ArrayList<>();
        int callMillis = random.nextInt(3_000, 20_000);
        site.orderFor("ann", "ann");
        site.client("stuck")
                .consume(
                        PAYMENTS,
                        64,
                        delivery -> DurableConsumer.blocking(() -> {
                            int number = delivery.event().number();
                            site.cluster.spend(number == 1 ? Duration.ofHours(1) : Duration.ofMillis(callMillis));
                            return paid.add(number);
                        }))
                .subscribe();
        site.advance(2_000);
        site.cluster.nodes().forEach(site.cluster::isolate);
        site.advance(random.nextInt(15_000, 30_000));
        site.cluster.heal();
        site.client("healthy")
                .consume(
                        PAYMENTS,
                        64,
                        delivery -> Mono.just(paid.add(delivery.event().number())))
                .delaySubscription(site.after(30_000))
                .subscribe();

        for (long end = site.millis() + 130_000; site.millis() < end; ) {
            site.orderFor("c" + site.orderCount());
            site.advance(random.nextInt(500, 2_000));
        }

        assertThat(paid).containsSubsequence(1, 2).doesNotHaveDuplicates();
    }

    /** Some cards are blocked, a call may hang, guests are barriers, and an operator discards whatever is listed. */
    @Seeds(2)
    void operatorDiscardsNoHealthyEvent(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        Payouts site = siteOn(clusters);
        Set<Integer> unpaid = new TreeSet<>();
        int hanging = random.nextInt(1, 20);
        site.client("w")
                .consume(
                        PAYMENTS.emptyKeyIsBarrier(),
                        8,
                        delivery -> DurableConsumer.blocking(() -> {
                            Charge charge = delivery.event();
                            if (charge.customer().equals(Optional.of("blocked"))) {
                                throw new IllegalStateException("The card is blocked");
                            }
                            site.cluster.spend(
                                    Duration.ofMillis(charge.number() == hanging ? 200_000 : random.nextInt(300)));
                            return unpaid.remove(charge.number());
                        }))
                .subscribe();

        for (int n = 1; n <= 12; n++) {
            String customer = List.of("blocked", "", "ann", "bob").get(random.nextInt(4));
            if (!customer.equals("blocked")) {
                unpaid.add(n);
            }
            site.orderFor(customer);
        }
        for (int round = 0; round < 25 && !unpaid.isEmpty(); round++) {
            site.advance(random.nextInt(25_000, 80_000));
            site.discardAllFailed();
        }

        assertThat(unpaid).isEmpty();
    }

    /** One fault of the network makes a call hang, and keeps the cluster away for longer than a lease. */
    @Seeds(2)
    void healthyProcessTakesOverAfterAnOutage(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        Payouts site = siteOn(clusters);
        DurableConsumer<Charge> consumer =
                random.nextBoolean() ? PAYMENTS : DurableConsumer.of("payments", Charge.class);
        List<Integer> paid = new ArrayList<>();
        site.orderFor("ann", "ann");
        site.client("stuck")
                .consume(
                        consumer,
                        delivery -> DurableConsumer.blocking(() -> {
                            site.cluster.spend(Duration.ofHours(1));
                            return true;
                        }))
                .subscribe();
        site.advance(random.nextInt(1_000, 2_000));
        int outage = random.nextInt(15_000, 60_000);
        int absence = random.nextBoolean() ? 0 : outage + random.nextInt(200_000);
        site.client("healthy")
                .consume(
                        consumer,
                        delivery -> Mono.just(paid.add(delivery.event().number())))
                .delaySubscription(site.after(absence))
                .subscribe();
        site.advance(random.nextInt(2_000));

        site.cluster.nodes().forEach(site.cluster::isolate);
        site.advance(outage);
        site.cluster.heal();
        site.advance(absence == 0 ? 30_000 : absence + 90_000 - outage);

        assertThat(paid).containsExactly(1, 2);
    }

    @Tag("sweep")
    @Seeds(50)
    void healthyProcessTakesOverAfterAnOutageWithManySeeds(RaftClusters clusters) {
        healthyProcessTakesOverAfterAnOutage(clusters);
    }

    @Tag("sweep")
    @Seeds(50)
    void busyProcessWithAHangingCallGivesWayWithManySeeds(RaftClusters clusters) {
        busyProcessWithAHangingCallGivesWay(clusters);
    }

    @Tag("sweep")
    @Seeds(50)
    void failingCustomersDelayNobodyElseWithManySeeds(RaftClusters clusters) {
        failingCustomersDelayNobodyElse(clusters);
    }

    @Tag("sweep")
    @Seeds(50)
    void brokenProcessWithVariedFailuresGivesWayWithManySeeds(RaftClusters clusters) {
        brokenProcessWithVariedFailuresGivesWay(clusters);
    }

    @Tag("sweep")
    @Seeds(50)
    void brokenProcessWithAGrowingBacklogGivesWayWithManySeeds(RaftClusters clusters) {
        brokenProcessWithAGrowingBacklogGivesWay(clusters);
    }

    @Tag("sweep")
    @Seeds(50)
    void healthyKeyBehindFailingOnesIsTriedWithManySeeds(RaftClusters clusters) {
        healthyKeyBehindFailingOnesIsTried(clusters);
    }

    @Tag("sweep")
    @Seeds(20)
    void workerThatPaysSomeOrdersKeepsItsLeaseWithManySeeds(RaftClusters clusters) {
        workerThatPaysSomeOrdersKeepsItsLease(clusters);
    }

    @Tag("sweep")
    @Seeds(50)
    void brokenProcessGivesWayWithManySeeds(RaftClusters clusters) {
        brokenProcessGivesWay(clusters);
    }

    @Tag("sweep")
    @Seeds(50)
    void operatorDiscardsNoHealthyEventWithManySeeds(RaftClusters clusters) {
        operatorDiscardsNoHealthyEvent(clusters);
    }

    private static Payouts siteOn(RaftClusters clusters) {
        return new Payouts(service -> clusters.simulated(service::machine, spec -> spec.codeTimes(CodeTimes.none())));
    }

    private static final class Run {

        private static final int HANG_MILLIS = 45_000;

        private final RandomGenerator random;
        private final Payouts site;
        private final int concurrency;
        private final List<String> violations = new ArrayList<>();
        private final Map<String, Integer> running = new TreeMap<>();
        private final Map<String, List<Integer>> paid = new TreeMap<>();
        private int acceptedCount;
        private int paidCount;
        private long begunAt;

        /** That of the latest worker; 0 for a remote client. */
        private int node;

        Run(RaftClusters clusters) {
            random = new SplittableRandom(clusters.seed());
            site = siteOn(clusters);
            concurrency = random.nextInt(48, 128);
        }

        void run() {
            ServiceClient working = start(0);
            for (int restart = 1; restart <= 4; restart++) {
                orderAtOnce(200, random.nextInt(3) == 0 ? 60 : 0);
                site.advance(random.nextInt(1_500, 3_000));
                working = replace(working, restart);
            }
            site.advance(60_000);
            assertThat(paidCount).as("after the restarts").isEqualTo(acceptedCount);

            int hangingCount = random.nextInt(1, 30);
            IntStream.range(0, hangingCount).forEach(n -> order("hanging " + n, 0));
            site.advance(2_000);
            order("c0", random.nextInt(3_000, 6_000));
            orderAtOnce(500, 30);
            site.advance(38_000);
            assertThat(paidCount).as("beside hanging calls").isEqualTo(acceptedCount - hangingCount);

            site.advance(HANG_MILLIS);
            assertThat(violations).isEmpty();
            assertThat(paidCount).isEqualTo(acceptedCount).isEqualTo(site.orderCount());
            site.cluster.drive(working.stopWorkers(Duration.ZERO)).block();
        }

        private ServiceClient start(int number) {
            node = random.nextBoolean() ? 0 : otherNode();
            ServiceClient client = node == 0
                    ? site.client("w" + number)
                    : ServiceClient.of(site.cluster.node(node).raft().orElseThrow(), site.cluster.scheduler());
            client.consume(PAYMENTS, concurrency, this::pay)
                    .subscribe(null, failure -> violations.add(failure.toString()));
            return client;
        }

        /** On the node of the leaving worker, {@code stopWorkers} would stop its successor too. */
        private int otherNode() {
            int drawn = random.nextInt(1, 4);
            return drawn == node ? drawn % 3 + 1 : drawn;
        }

        private ServiceClient replace(ServiceClient leaving, int number) {
            if (number % 3 == 0) {
                // As in a shutdown of Spring, which may end before or after the pause.
                leaving.stopWorkers(Duration.ofSeconds(5))
                        .contextWrite(
                                ConsumerWorker.pausingUntil(site.after(3_000).then()))
                        .subscribe();
                site.advance(random.nextInt(12_000));
            }
            ServiceClient next = start(number);
            site.cluster.drive(leaving.stopWorkers(Duration.ofSeconds(20))).block();
            long stoppedAt = site.millis();
            order("c1", 0);
            int waitingCount = acceptedCount - paidCount - running.size();
            site.advance(2_000);
            if (waitingCount > 0 && running.isEmpty() && begunAt < stoppedAt - 1_000) {
                violations.add("No effect has begun within 2 s after handover " + number);
            }
            return next;
        }

        private void orderAtOnce(int count, int handlerMillis) {
            for (int n = 0; n < count; n++) {
                order(random.nextInt(50) == 0 ? "" : "c" + random.nextInt(150), handlerMillis);
            }
        }

        private void order(String customer, int handlerMillis) {
            site.order(customer, handlerMillis)
                    .subscribe(null, failure -> violations.add(failure.toString()), () -> acceptedCount++);
        }

        private Mono<?> pay(Delivery<Charge> delivery) {
            Charge charge = delivery.event();
            String key = charge.customer().orElse("");
            List<Integer> ofKey = paid.computeIfAbsent(key, first -> new ArrayList<>());
            if (running.put(key, charge.number()) != null || ofKey.contains(charge.number())) {
                violations.add(charge + " is repeated, or runs beside another of its key");
            }
            begunAt = site.millis();
            int millis =
                    key.startsWith("hanging") ? HANG_MILLIS : random.nextInt(200) == 0 ? 7_000 : random.nextInt(300);
            Mono<?> call = key.startsWith("hanging") || random.nextBoolean()
                    ? DurableConsumer.blocking(() -> block(millis))
                    : site.after(millis);
            return call.doOnSuccess(any -> {
                running.remove(key);
                ofKey.add(charge.number());
                paidCount++;
            });
        }

        private boolean block(int millis) {
            site.cluster.spend(Duration.ofMillis(millis));
            return true;
        }
    }
}
