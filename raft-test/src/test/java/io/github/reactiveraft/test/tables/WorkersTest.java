package io.github.reactiveraft.test.tables;

import static io.github.reactiveraft.test.tables.Payouts.PAYMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.ConsumerWorker;
import io.github.reactiveraft.tables.internal.json.OrderingKey;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterSpec;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.tables.Payouts.Charge;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** What stops, slow answers, hanging calls and overload do to the workers of a consumer. */
class WorkersTest {

    private static final Duration GRACE = Duration.ofSeconds(20);

    private final Payouts site = start(spec -> {});
    private final List<Integer> begun = new ArrayList<>();
    private final List<Integer> paid = new ArrayList<>();

    private static Payouts start(Consumer<RaftClusterSpec> more) {
        return new Payouts(service -> RaftCluster.simulated(
                service::machine, spec -> more.accept(spec.seed(1).codeTimes(CodeTimes.none()))));
    }

    @AfterEach
    void close() {
        site.cluster.close();
    }

    private Mono<?> pay(Delivery<Charge> delivery, long millis) {
        begun.add(delivery.event().number());
        return site.after(millis).doOnNext(due -> paid.add(delivery.event().number()));
    }

    /** The first call for the first order blocks for so long, and ignores its cancellation. */
    private Mono<?> hangOnce(Delivery<Charge> delivery, int seconds) {
        return DurableConsumer.blocking(() -> {
            int number = delivery.event().number();
            if (begun.add(number) && begun.equals(List.of(1))) {
                site.cluster.spend(Duration.ofSeconds(seconds));
            }
            return paid.add(number);
        });
    }

    private ServiceClient work(String name, Function<Delivery<Charge>, Mono<?>> effect) {
        ServiceClient client = site.client(name);
        client.consume(PAYMENTS, 64, effect).subscribe();
        return client;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void orderlyStopAcknowledgesLongEffectsAndBeginsNoOthers(boolean isSerial) {
        site.orderFor("ann", "ann", "ann");
        ServiceClient leaving = site.client("w1");
        CompletableFuture<Void> ended = leaving.consume(
                        isSerial ? DurableConsumer.of("payments", Charge.class) : PAYMENTS,
                        delivery -> pay(delivery, 12_000))
                .toFuture();
        site.advance(1_000);
        work("w2", delivery -> pay(delivery, 0));

        CompletableFuture<Void> stopped = leaving.stopWorkers(GRACE).toFuture();
        site.advance(10_000);
        assertThat(stopped).isNotDone();
        site.advance(3_000);

        assertThat(stopped).isCompleted();
        assertThat(ended).isCompleted();
        assertThat(begun).containsExactly(1, 2, 3);
        assertThat(paid).containsExactly(1, 2, 3);
        assertThat(site.failed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"goes on", "stopped", "cancelled", "closed"})
    void pausedWorkerGoesOnUnlessItWasEndedMeanwhile(String fate) {
        site.orderFor("ann", "ann", "ann");
        var raft = site.cluster.backgroundClient("w1");
        ServiceClient client = ServiceClient.of(raft, site.cluster.scheduler());
        Disposable worker =
                client.consume(PAYMENTS, 8, delivery -> pay(delivery, 2_000)).subscribe();
        site.advance(1_000);
        client.stopWorkers(GRACE)
                .contextWrite(ConsumerWorker.pausingUntil(site.after(4_000).then()))
                .subscribe();
        site.advance(3_000);
        assertThat(begun).containsExactly(1);

        switch (fate) {
            case "stopped" -> client.stopWorkers(GRACE).subscribe();
            case "cancelled" -> worker.dispose();
            case "closed" -> raft.close().subscribe();
            default -> {}
        }
        site.advance(20_000);

        assertThat(begun).isEqualTo(paid).isEqualTo(fate.equals("goes on") ? List.of(1, 2, 3) : List.of(1));
    }

    @Test
    void slowEffectDoesNotProlongAPause() {
        site.orderFor("ann", "ann");
        ServiceClient client =
                work("w1", delivery -> pay(delivery, delivery.event().number() == 1 ? 30_000 : 0));
        site.advance(1_000);
        client.stopWorkers(Duration.ofSeconds(5))
                .contextWrite(ConsumerWorker.pausingUntil(site.after(8_000).then()))
                .subscribe();
        site.orderFor("bob");

        site.advance(7_000);
        assertThat(begun).containsExactly(1);
        site.advance(2_000);
        assertThat(paid).containsExactly(3);
        site.advance(25_000);

        assertThat(begun).containsExactly(1, 3, 2);
        assertThat(paid).containsExactly(3, 1, 2);
    }

    @Test
    void effectThatClosesItsOwnClientDoesNotWaitForItself() {
        site.orderFor("ann");
        var raft = site.cluster.backgroundClient("w1");

        ServiceClient.of(raft, site.cluster.scheduler())
                .consume(PAYMENTS, 8, delivery -> raft.close().then(Mono.defer(() -> pay(delivery, 0))))
                .subscribe();
        site.advance(2_000);

        assertThat(paid).containsExactly(1);
    }

    @Test
    @SuppressWarnings("unchecked")
    void stopReachesAWorkerBehindAProxyThatForwardsEverything() {
        var raft = site.cluster.backgroundClient("w1");
        var proxy = (RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RaftClient.class},
                (self, method, arguments) -> method.invoke(raft, arguments));
        ServiceClient client = ServiceClient.of(proxy, site.cluster.scheduler());
        client.consume(PAYMENTS, 8, delivery -> pay(delivery, 0)).subscribe();

        site.cluster.drive(client.stopWorkers(GRACE)).block();
        site.orderFor("ann");
        site.advance(3_000);

        assertThat(begun).isEmpty();
    }

    @Test
    void stopAlsoReachesTheWorkersOfAnotherServiceClientOfTheSameClient() {
        site.orderFor("ann");
        var raft = site.cluster.backgroundClient("w1");
        ServiceClient.of(raft, site.cluster.scheduler())
                .consume(PAYMENTS, 8, delivery -> pay(delivery, 2_000))
                .subscribe();
        site.advance(1_000);
        work("w2", delivery -> pay(delivery, 0));

        site.cluster
                .drive(ServiceClient.of(raft, site.cluster.scheduler())
                        .stopWorkers(GRACE)
                        .then(raft.close()))
                .block();
        site.orderFor("bob");
        site.advance(15_000);

        assertThat(begun).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commandOfAnEffectWaitsWhileMembersShedLoad(boolean hasKey) {
        Payouts shedding = start(spec -> spec.maxQueueTime(Duration.ofMillis(500)));
        shedding.orderFor("ann");
        ServiceClient worker =
                ServiceClient.of(shedding.cluster.leader().raft().orElseThrow(), shedding.cluster.scheduler());
        worker.consume(PAYMENTS, 8, delivery -> {
                    begun.add(delivery.event().number());
                    Payouts.Book book = new Payouts.Book(delivery.event().number());
                    return shedding.after(2_000)
                            .then(hasKey ? worker.submit(book, delivery.id()) : worker.submit(book))
                            .doOnSuccess(booked -> paid.add(book.number()));
                })
                .subscribe();
        shedding.advance(500);

        shedding.order("bob", 5_000).subscribe();
        shedding.advance(15_000);
        shedding.cluster.close();

        assertThat(begun).containsExactly(1, 2);
        assertThat(paid).containsExactly(1, 2);
    }

    @Test
    void effectThatEndsAfterTheGraceIsNotAcknowledged() {
        site.orderFor("ann");
        ServiceClient leaving = work("w1", delivery -> hangOnce(delivery, 7));
        site.advance(1_000);

        site.cluster.drive(leaving.stopWorkers(PAYMENTS, Duration.ofSeconds(1))).block();
        assertThat(paid).isEmpty();
        work("w2", delivery -> hangOnce(delivery, 0));
        site.advance(20_000);

        assertThat(paid).containsExactly(1, 1);
    }

    @Test
    void workerThatStopsDuringItsClaimLeavesNoLease() {
        site.orderFor("ann");
        ServiceClient leaving = site.client("w1");
        site.order("bob", 2_000).subscribe();
        site.advance(100);
        leaving.consume(PAYMENTS, 8, delivery -> Mono.never()).subscribe();
        site.advance(1_000);

        site.cluster.drive(leaving.stopWorkers(GRACE)).block();
        work("w2", delivery -> pay(delivery, 0));
        site.advance(1_500);

        assertThat(paid).containsExactlyInAnyOrder(1, 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closeWaitsForTheHandOver(boolean isDisposed) {
        site.orderFor("ann");
        var raft = site.cluster.backgroundClient("w1");
        Disposable worker = ServiceClient.of(raft, site.cluster.scheduler())
                .consume(PAYMENTS, 8, delivery -> pay(delivery, 2_000))
                .subscribe();
        site.advance(1_000);
        work("w2", delivery -> pay(delivery, 0));
        if (isDisposed) {
            worker.dispose();
        }

        site.cluster.drive(raft.close()).block();
        site.advance(1_500);

        assertThat(paid).containsExactly(1, 1);
    }

    @Test
    void callThatHoldsUpAHandOverIsNamedAndDelaysTheCloseOnlyBriefly() {
        site.orderFor("ann");
        var raft = site.cluster.backgroundClient("w1");
        ServiceClient leaving = ServiceClient.of(raft, site.cluster.scheduler());
        leaving.consume(PAYMENTS, 8, delivery -> hangOnce(delivery, 3_600)).subscribe();
        site.advance(1_000);

        leaving.stopWorkers(Duration.ofHours(1)).subscribe();
        site.advance(7_000);
        CompletableFuture<Void> closed = raft.close().toFuture();
        site.advance(8_100);

        assertThat(closed).isCompleted();
        assertThat(site.failed())
                .singleElement()
                .asString()
                .contains("event/payments@1", "handover", "key \"ann\"", "simulated process");
    }

    @Test
    void callForADiscardedEventIsNamedWhileItKeepsOthersOut() {
        site.orderFor("ann");
        work("w1", delivery -> hangOnce(delivery, 100));
        site.advance(62_000);

        site.cluster
                .drive(site.shop.submit(new BuiltIn.DiscardFailed("event/payments@1")))
                .block();
        site.orderFor("ann");
        site.advance(10_000);
        assertThat(site.failed()).singleElement().asString().contains("handover", "key \"ann\"");
        site.advance(45_000);

        assertThat(paid).containsExactly(1, 2);
        assertThat(site.failed()).isEmpty();
    }

    @Test
    void workerKeepsTheLeaseWithoutEventsWhileTheCallForADiscardedOneHangs() {
        site.orderFor("ann");
        work("w1", delivery -> hangOnce(delivery, 150));
        site.advance(62_000);
        work("w2", delivery -> hangOnce(delivery, 0));
        site.discardAllFailed();
        site.orderFor("bob");
        site.advance(30_000);

        site.orderFor("ann", "eve");
        site.advance(15_000);
        assertThat(paid).containsExactly(2, 4);
        site.advance(50_000);

        assertThat(paid).containsExactly(2, 4, 1, 3);
    }

    @Test
    void slowAnswerCancelsNothing() {
        site.orderFor("ann");
        work("w1", delivery -> pay(delivery, 12_000));
        site.advance(1_500);

        site.cluster.drive(site.order("bob", 6_000)).block();
        site.advance(20_000);

        assertThat(begun).containsExactly(1, 2);
        assertThat(paid).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 8, 9, 15, 40})
    void hangingCallHoldsUpOnlyItsKeyAfterASlowAnswer(int seconds) {
        site.orderFor("ann", "ann");
        work("w1", delivery -> hangOnce(delivery, 100));
        site.advance(1_500);

        site.order("bob", seconds * 1_000).onErrorComplete().subscribe();
        site.advance(seconds * 1_000L + 25_000);
        assertThat(paid).containsExactly(3);
        site.advance(90_000);

        assertThat(paid).startsWith(3, 1).endsWith(2);
    }

    @Test
    void workerThatOnlyFailsKeepsItsLeaseWhileACallHangs() {
        site.orderFor("ann", "bob", "eve");
        long from = site.millis();
        work(
                "w1",
                delivery -> DurableConsumer.blocking(() -> {
                    boolean isBroken = delivery.event().number() <= 3;
                    boolean hangs = delivery.event().number() == 1 && site.millis() - from > 25_000;
                    site.cluster.spend(Duration.ofSeconds(hangs ? 3_600 : isBroken ? 4 : 0));
                    if (isBroken) {
                        throw new IllegalStateException("The bank is down");
                    }
                    return paid.add(delivery.event().number());
                }));
        site.advance(60_000);

        site.orderFor("joe");
        site.advance(8_000);

        assertThat(paid).containsExactly(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alone", "shared", "follower"})
    void workerKeepsUpWhileOrdersWaitLongerThanALease(String where) {
        ServiceClient client = switch (where) {
            case "alone" -> site.client("w1");
            case "shared" -> site.shop;
            default -> ServiceClient.of(site.cluster.followers().get(0).raft().orElseThrow(), site.cluster.scheduler());
        };
        AtomicInteger accepted = new AtomicInteger();
        for (int order = 0; order < 3_000; order++) {
            site.order("c" + order, 10)
                    .doOnSuccess(none -> accepted.incrementAndGet())
                    .onErrorComplete()
                    .subscribe();
            site.advance(order % 20 == 0 ? 5 : 0);
        }

        client.consume(PAYMENTS, 64, delivery -> pay(delivery, 50)).subscribe();
        site.advance(20_000);

        assertThat(accepted.get()).isBetween(1_000, 2_200);
        assertThat(paid).hasSizeGreaterThan(accepted.get() - 200).doesNotHaveDuplicates();
    }

    @Test
    void backlogAboveTheLimitForResultsIsDelivered() {
        Payouts small = start(spec ->
                spec.settings(settings -> settings.limits(RaftLimits.defaults().withEntryBytes(4_096))));
        for (int order = 0; order < 300; order++) {
            small.orderFor("c" + order % 3);
        }

        small.shop
                .consume(
                        PAYMENTS,
                        8,
                        delivery -> Mono.just(paid.add(delivery.event().number())))
                .subscribe();
        small.advance(5_000);
        small.cluster.close();

        assertThat(paid).hasSize(300).doesNotHaveDuplicates();
    }

    private Mono<?> payUnlessBlocked(Delivery<Charge> delivery) {
        return delivery.event().customer().equals(Optional.of("blocked"))
                ? Mono.error(new IllegalStateException("The card is blocked"))
                : pay(delivery, delivery.event().number() == 2 ? 500 : 0);
    }

    @Test
    void ordinaryEmptyKeyKeepsOnlyItsOwnOrder() {
        site.orderFor("blocked", "", "", "ann");

        work("w1", this::payUnlessBlocked);
        site.advance(2_000);

        assertThat(paid).containsExactly(4, 2, 3);
    }

    @Test
    void barrierIsNamedByTheFailingEventAndSurvivesWhenThatIsDiscarded() {
        site.orderFor("blocked", "", "ann");
        site.shop
                .consume(PAYMENTS.emptyKeyIsBarrier(), 8, this::payUnlessBlocked)
                .subscribe();
        site.advance(20_000);
        assertThat(paid).isEmpty();
        assertThat(site.failed())
                .singleElement()
                .asString()
                .contains("event/payments@1", "event 2 is a barrier", "The card is blocked");

        site.discardAllFailed();
        site.advance(15_000);

        assertThat(paid).containsExactly(2, 3);
    }

    @Test
    void workerWhoseCallsAllTimeOutLetsAnotherOneTryWhileOrdersArrive() {
        site.orderFor("ann");
        work("w1", delivery -> site.after(10_000).then(Mono.error(new IllegalStateException("timed out"))));
        site.advance(1_000);
        work("w2", delivery -> pay(delivery, 0));

        for (int order = 0; order < 25 && paid.isEmpty(); order++) {
            site.orderFor("c" + order);
            site.advance(3_000);
        }

        assertThat(paid).contains(1);
    }

    @Test
    void keyThatCanBeEmptyNeedsAChoice() {
        Logger logger = (Logger) LoggerFactory.getLogger(OrderingKey.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
        try {
            DurableConsumer<Charge> open = DurableConsumer.of("open", Charge.class);
            List.of(PAYMENTS, PAYMENTS.emptyKeyIsBarrier(), open.orderedBy("number"), open.orderedBy("customer"))
                    .forEach(consumer -> Service.named("shop").consumer(consumer));
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }

        assertThat(lines.list).singleElement().asString().contains("consumer=open", "emptyKeyIsOrdinary");
    }
}
