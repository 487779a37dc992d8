package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.ServiceClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A consumer that declares its ordering key. */
@Tag("slow")
class OrderedConsumerTest {

    record Charge(@Default("") String merchant, int number, String note) {}

    record Emit(String merchant, int count, int noteLength) implements Command<Void> {}

    record Sales(int second) implements Command<Void> {}

    record Credit(String merchant) implements Command<Integer> {}

    private static final DurableConsumer<Charge> PAYMENTS =
            DurableConsumer.of("payments", Charge.class).orderedBy("merchant");
    private static final Table<String, Integer> CREDITS = Table.of("credits", String.class, Integer.class);
    private static final Duration RETENTION = Duration.ofSeconds(5);
    private static final Service SHOP = shop(PAYMENTS);
    private static final Service BANK = Service.named("bank")
            .table(CREDITS)
            .idempotencyKeyRetention(RETENTION)
            .command(
                    Credit.class,
                    (credit, tx) -> tx.put(
                            CREDITS,
                            credit.merchant(),
                            tx.get(CREDITS, credit.merchant()).orElse(0) + 1))
            .build();

    private final HostCluster hosts = HostCluster.simulated(
            Map.of("shop", SHOP::machineFor, "bank", BANK::machineFor),
            spec -> spec.seed(1).nodes(1));
    private final ServiceClient shop = start(SHOP);
    private final ServiceClient bank = start(BANK);
    private final List<Charge> paid = new ArrayList<>();
    private boolean isBlocked = true;

    private static Service shop(DurableConsumer<Charge> consumer) {
        return Service.named("shop")
                .consumer(consumer)
                .voidCommand(
                        Emit.class,
                        (emit, tx) -> IntStream.range(0, emit.count())
                                .forEach(n -> tx.emit(new Charge(emit.merchant(), n, "x".repeat(emit.noteLength())))))
                .voidCommand(
                        Sales.class,
                        (sales, tx) -> IntStream.range(0, 100)
                                .forEach(n -> tx.emit(new Charge("small " + n, sales.second(), ""))))
                .build();
    }

    private ServiceClient start(Service service) {
        hosts.createGroup(service.groupSpec().withReplicas(1)).block();
        return service.client(hosts.backgroundClient(), service.name(), hosts.scheduler());
    }

    /** This ends the workers, which would keep their simulation in memory. */
    @AfterEach
    void close() {
        hosts.drive(shop.close()).block();
        hosts.advance(Duration.ofSeconds(15));
    }

    private void emit(String merchant, int count, int noteLength) {
        hosts.drive(shop.submit(new Emit(merchant, count, noteLength))).block();
    }

    private Mono<Void> pay(Delivery<Charge> delivery) {
        return isBlocked && delivery.event().merchant().equals("blocked")
                ? Mono.error(new IllegalStateException("The account is blocked"))
                : Mono.fromRunnable(() -> paid.add(delivery.event()));
    }

    private Mono<Integer> creditUnlessNoise(Delivery<Charge> delivery, Runnable before) {
        return delivery.event().merchant().equals("noise")
                ? Mono.empty()
                : bank.submit(new Credit("a"), delivery.id()).doFirst(before);
    }

    @Test
    void keyWithTenThousandWaitingEventsLeavesTheOthersTheirRate() {
        emit("large", 10_500, 10);
        shop.consume(
                        PAYMENTS,
                        64,
                        delivery -> Mono.delay(Duration.ofMillis(300), hosts.scheduler())
                                .then(pay(delivery)))
                .subscribe();

        for (int second = 0; second < 20; second++) {
            shop.submit(new Sales(second)).subscribe();
            hosts.advance(Duration.ofSeconds(1));
        }

        assertThat(paid)
                .filteredOn(charge -> charge.merchant().startsWith("small"))
                .hasSizeGreaterThan(1_900);
    }

    @Test
    void backlogOfAKeyIsFetchedAgainInItsOrder() {
        emit("blocked", 1_700, 10);
        emit("other", 2_500, 1);
        shop.consume(PAYMENTS, 8, this::pay).subscribe();
        hosts.advance(Duration.ofSeconds(10));
        assertThat(paid).hasSize(2_500);

        paid.clear();
        isBlocked = false;
        hosts.advance(Duration.ofSeconds(20));

        assertThat(paid.stream().map(Charge::number).toList())
                .isEqualTo(IntStream.range(0, 1_700).boxed().toList());
    }

    /** The first event is credited, and then fails for longer than the bank keeps a key. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keyOfAnUnfinishedEventStaysPinnedInAnotherGroup(boolean leavesTheChain) {
        emit("blocked", 1, 0);
        emit("noise", BuiltIn.DELIVERY_WINDOW + 10, 0);
        emit("late", 1, 0);
        List<Integer> credits = new ArrayList<>();
        shop.consume(PAYMENTS, 8, delivery -> {
                    String merchant = delivery.event().merchant();
                    Mono<Integer> credit = bank.submit(new Credit(merchant), delivery.id());
                    return merchant.equals("noise")
                            ? Mono.empty()
                            : (leavesTheChain ? Mono.fromFuture(credit.toFuture()) : credit)
                                    .doOnNext(count -> credits.add(merchant.equals("blocked") ? count : 1))
                                    .then(pay(delivery));
                })
                .subscribe();
        hosts.advance(RETENTION.multipliedBy(5));
        assertThat(paid).map(Charge::merchant).containsExactly("late");

        isBlocked = false;
        hosts.advance(Duration.ofSeconds(15));

        assertThat(paid).map(Charge::merchant).containsExactly("late", "blocked");
        assertThat(credits).containsOnly(1);
    }

    @Test
    void eventsThatWereEmittedWithoutTheKeyStayWithinTheWindow() {
        Service former = shop(DurableConsumer.of("payments", Charge.class));
        var cluster =
                RaftCluster.simulated(former::machine, spec -> spec.seed(1).nodes(1));
        ServiceClient client = ServiceClusters.backgroundClient(cluster, "c1");
        cluster.drive(client.submit(new Emit("blocked", 1, 0)).then(client.submit(new Emit("other", 10_100, 0))))
                .block();

        client.consume(PAYMENTS, 8, this::pay).subscribe();
        cluster.advance(Duration.ofSeconds(5));

        assertThat(paid).hasSize(BuiltIn.DELIVERY_WINDOW - 1);
        cluster.close();
    }

    @Test
    void eventWithoutTheFieldKeepsItsOrderWithAllOthers() {
        emit("a", 1, 1);
        emit("", 2, 2);
        emit("b", 1, 3);

        shop.consume(
                        PAYMENTS,
                        8,
                        delivery -> Mono.delay(
                                        Duration.ofMillis(
                                                900 / delivery.event().note().length()),
                                        hosts.scheduler())
                                .then(pay(delivery)))
                .subscribe();
        hosts.advance(Duration.ofSeconds(5));

        assertThat(paid).map(charge -> charge.merchant() + charge.number()).containsExactly("a0", "0", "1", "b0");
    }

    @Test
    void pinnedKeysExpireOnceTheirEventsAreFinished() {
        List<Delivery<Charge>> seen = new ArrayList<>();
        shop.consume(PAYMENTS, 8, delivery -> creditUnlessNoise(delivery, () -> seen.add(delivery)))
                .subscribe();
        for (int round = 0; round < 2; round++) {
            emit("noise", round * BuiltIn.DELIVERY_WINDOW, 0);
            hosts.advance(Duration.ofSeconds(2));
            emit("a", 1, 0);
            hosts.advance(RETENTION.multipliedBy(2));
        }
        Delivery<Charge> first = seen.get(0);
        Supplier<Mono<Integer>> again = () -> bank.submit(new Credit("a"), first.id());

        StepVerifier.create(hosts.drive(ServiceClient.partOf(first, again.get())))
                .verifyErrorMatches(failure -> failure instanceof RaftException.Rejected
                        && String.valueOf(failure.getMessage()).contains("long ago"));
        StepVerifier.create(hosts.drive(again.get().concatWith(again.get())))
                .expectNext(3, 3)
                .verifyComplete();
    }

    @Test
    void effectOfARestoredEventIsRejectedAlsoThroughAFuture() {
        emit("a", 1, 0);
        BankBackup backup = Objects.requireNonNull(
                hosts.drive(BankBackup.attempt(hosts, SHOP, true)).block());
        List<Integer> credited = new ArrayList<>();
        List<Throwable> failures = new ArrayList<>();
        shop.consume(
                        PAYMENTS,
                        8,
                        delivery -> Mono.fromFuture(
                                        creditUnlessNoise(delivery, () -> {}).toFuture())
                                .doOnNext(credited::add)
                                .doOnError(failures::add))
                .subscribe();
        emit("noise", BuiltIn.DELIVERY_WINDOW, 0);
        hosts.advance(Duration.ofSeconds(2));
        emit("a", 1, 0);
        hosts.advance(RETENTION.multipliedBy(2));

        hosts.drive(hosts.backgroundClient().admin().deleteGroup("shop")).block();
        hosts.createGroup(backup.unpackOn("h1").withReplicas(1)).block();
        hosts.advance(Duration.ofSeconds(30));

        assertThat(credited).containsExactly(1, 2);
        assertThat(failures).last(InstanceOfAssertFactories.THROWABLE).hasMessageContaining("long ago");
    }

    @ParameterizedTest
    @CsvSource({"credit:%s, 1", "%s/credit, 0", "credit-%s, 0"})
    void workerWarnsOnceOfAPrefixThatHidesTheId(String key, int warningCount) {
        // A simulation logs only if this logger has a level.
        Logger logger = (Logger) LoggerFactory.getLogger("io.github.reactiveraft");
        logger.setLevel(Level.WARN);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        List<Integer> credited = new ArrayList<>();
        lines.start();
        logger.addAppender(lines);
        try {
            shop.consume(
                            PAYMENTS,
                            delivery -> bank.submit(new Credit("a"), key.replace("%s", delivery.id()))
                                    .doOnNext(credited::add))
                    .subscribe();
            emit("a", 2, 0);
            hosts.advance(Duration.ofSeconds(5));
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }

        assertThat(credited).containsExactly(1, 2);
        assertThat(lines.list)
                .filteredOn(line -> line.getMessage().contains("has a prefix"))
                .hasSize(warningCount);
    }

    @Test
    void lateCallbackIsBookedAlsoWithinTheEffectOfAnotherEvent() {
        List<String> ids = new ArrayList<>();
        List<Integer> settled = new ArrayList<>();
        shop.consume(
                        PAYMENTS,
                        8,
                        delivery -> delivery.event().merchant().equals("report")
                                ? bank.submit(new Credit("settled"), ids.get(0) + "-settled")
                                        .doOnNext(settled::add)
                                : creditUnlessNoise(delivery, () -> ids.add(delivery.id())))
                .subscribe();

        for (String merchant : List.of("a", "a", "report")) {
            emit("noise", ids.size() == 1 ? BuiltIn.DELIVERY_WINDOW : 0, 0);
            hosts.advance(Duration.ofSeconds(2));
            emit(merchant, 1, 0);
            hosts.advance(RETENTION.multipliedBy(2));
        }

        assertThat(settled).containsExactly(1);
    }

    @Test
    void keyIsDeclaredOnce() {
        assertThatThrownBy(() -> shop.consume(PAYMENTS, 8, Charge::number, this::pay))
                .hasMessageContaining("leave out the function");
        assertThatThrownBy(() -> shop.consume(DurableConsumer.of("payments", Charge.class), 8, this::pay))
                .hasMessageContaining("orderedBy");
        assertThatThrownBy(() -> shop(PAYMENTS.orderedBy("customer")))
                .hasMessageContaining("no field 'customer', only [merchant, number, note]");
    }
}
