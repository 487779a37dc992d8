package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

class ConsumerWorkerTest {

    record Order(int customer, long number) {}

    private static final DurableConsumer<Order> MAILER = DurableConsumer.of("mailer", Order.class);
    private static final DurableConsumer<Order> BY_CUSTOMER = MAILER.orderedBy("customer");
    private static final BuiltIn.Waiting UNREADABLE =
            new BuiltIn.Waiting(2, 1, 1, "{\"customer\":\"ann\",\"number\":2}");

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ScriptedGroup group = new ScriptedGroup();
    private final ServiceClient client = ServiceClient.of(group, time);
    private final Disposable.Composite workers = Disposables.composite();
    private final List<Long> begun = new ArrayList<>();
    private String end = "none";

    @BeforeEach
    void grantWhatWorkersAskFor() {
        group.inTurn(BuiltIn.Acknowledge.class, Mono.just(true));
        group.inTurn(BuiltIn.Settle.class, Mono.just(new BuiltIn.Batch(1, List.of())));
        group.inTurn(BuiltIn.GetWaiting.class, Mono.just(new BuiltIn.WaitingPage(1, List.of(), List.of(), false)));
        group.inTurn(BuiltIn.Report.class, Mono.empty());
    }

    /** Running effects are known to the whole process, so all must end. */
    @AfterEach
    void stopWorkers() {
        workers.dispose();
        time.advanceTimeBy(BuiltIn.LEASE);
    }

    @Test
    void concurrencyIsAtLeastOneAndAtMostTheWindow() {
        assertThatIllegalArgumentException().isThrownBy(() -> client.consume(BY_CUSTOMER, 0, this::succeed));
        assertThatIllegalArgumentException().isThrownBy(() -> client.consume(BY_CUSTOMER, 10_001, this::succeed));
        offer(4, List.of(event(1, 1)));

        start(client.consume(BY_CUSTOMER, 10_000, this::succeed));

        assertThat(begun).containsExactly(1L);
    }

    static Stream<Arguments> failuresOfAPoll() {
        return Stream.of(
                arguments(new TimeoutException(), "none"),
                arguments(new RaftException.Rejected("no such consumer", null), "none"),
                arguments(new RaftException.Closed("is closed"), "complete"),
                arguments(new RaftException.Fatal("has stopped", null), "Fatal"),
                arguments(new IllegalStateException("is broken"), "IllegalStateException"));
    }

    @ParameterizedTest
    @MethodSource("failuresOfAPoll")
    void workerGoesOnOnlyAfterAFailureThatMayPass(Throwable failure, String expectedEnd) {
        offer(4, List.of(event(1, 1)));
        group.inTurn(BuiltIn.GetBacklog.class, Mono.error(failure), Mono.error(failure), backlog(4, 1), backlog(4, 0));

        start(client.consume(MAILER, this::succeed));
        time.advanceTimeBy(Duration.ofSeconds(2));

        assertThat(end).isEqualTo(expectedEnd);
        assertThat(begun).hasSize(expectedEnd.equals("none") ? 1 : 0);
    }

    static Stream<Arguments> failuresOfARelease() {
        return Stream.of(
                arguments(new TimeoutException(), true),
                arguments(new RaftException.Unavailable("no leader"), true),
                arguments(new IllegalStateException("is broken"), false));
    }

    @ParameterizedTest
    @MethodSource("failuresOfARelease")
    void releaseThatDoesNotGetThroughNeitherEndsNorDelaysTheWorker(Throwable failure, boolean goesOn) {
        offer(4, List.of(event(1, 1)));
        group.inTurn(BuiltIn.Acknowledge.class, Mono.error(failure));

        start(client.consume(MAILER, this::succeed));

        assertThat(end.equals("none")).isEqualTo(goesOn);
        assertThat(group.received(BuiltIn.GetBacklog.class)).hasSize(goesOn ? 2 : 1);
    }

    @Test
    void idleWorkerFindsAnEventThatItsWatchHasMissed() {
        offer(4, List.of(event(1, 1)));
        group.inTurn(BuiltIn.GetBacklog.class, backlog(4, 0), backlog(4, 1), backlog(4, 0));

        start(client.consume(MAILER, this::succeed));
        assertThat(begun).isEmpty();

        time.advanceTimeBy(ConsumerWorker.POLL);
        assertThat(begun).containsExactly(1L);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 2"})
    void effectsRunInParallelFromFeatureLevel3On(int level, int runningCount) {
        offer(level, List.of(event(1, 1), event(2, 2)));
        group.inTurn(BuiltIn.Claim.class, Mono.empty(), batch(List.of(event(1, 1), event(2, 2))));
        group.inTurn(BuiltIn.GetBacklog.class, backlog(level, 2));

        start(client.consume(BY_CUSTOMER, 8, delivery -> succeed(delivery).then(Mono.never())));

        assertThat(begun).hasSize(runningCount);
    }

    @ParameterizedTest
    @CsvSource({"2, 100, 0", "3, 99, 0", "3, 100, 1"})
    void serialWorkerFetchesMoreAfterAFullPageFromFeatureLevel3On(int level, int eventCount, int fetchCount) {
        offer(level, events(eventCount, number -> 1));

        start(client.consume(MAILER, this::succeed));

        assertThat(group.received(BuiltIn.Settle.class)).hasSize(fetchCount);
        assertThat(group.received(BuiltIn.Acknowledge.class))
                .containsExactly(new BuiltIn.Acknowledge("mailer", 1, eventCount, true));
    }

    @ParameterizedTest
    @CsvSource({"3, false, false", "4, true, false", "4, false, true"})
    void onlyADeclaredKeyPassesTheWindowFromFeatureLevel4On(int level, boolean hasFunction, boolean passes) {
        offer(level, List.of(event(1, 1)));

        start(
                hasFunction
                        ? client.consume(MAILER, 8, Order::customer, this::succeed)
                        : client.consume(BY_CUSTOMER, 8, this::succeed));
        time.advanceTimeBy(Duration.ofMillis(20));

        assertThat(group.received(BuiltIn.GetWaiting.class)).hasSize(passes ? 1 : 0);
        assertThat(group.received(BuiltIn.Settle.class))
                .containsExactly(new BuiltIn.Settle("mailer", 1, List.of(1L), 1, passes ? 0 : 100, false));
    }

    @Test
    void serialWorkerStopsAtAnUnreadableEventAndListsTheCause() {
        offer(4, List.of(event(1, 1), UNREADABLE, event(3, 1)));

        start(client.consume(MAILER, this::succeed));

        assertThat(begun).containsExactly(1L);
        assertThat(group.received(BuiltIn.Report.class))
                .singleElement()
                .matches(report -> report.number() == 2 && report.cause().contains("InvalidValueException"));
        assertThat(group.received(BuiltIn.Acknowledge.class))
                .containsExactly(new BuiltIn.Acknowledge("mailer", 1, 1, true));
    }

    @Test
    void serialWorkerListsTheFailureOfTheEffectWhenItGivesUp() {
        offer(4, List.of(event(1, 1)));

        start(client.consume(MAILER, delivery -> Mono.error(new OutageException())));
        time.advanceTimeBy(Duration.ofSeconds(7));

        assertThat(group.received(BuiltIn.Report.class))
                .containsExactly(new BuiltIn.Report("mailer", 1, 1, new OutageException().toString()));
    }

    @ParameterizedTest
    @CsvSource({"true, 1020", "false, 1520"})
    void parallelWorkerStopsAtAnEventWithoutAKeyAndLetsAnotherOneTry(boolean isUnreadable, long nextPollMillis) {
        offer(4, List.of(event(1, 1), isUnreadable ? UNREADABLE : event(2, 0), event(3, 1)));

        start(client.consume(MAILER, 8, order -> 1 / order.customer(), this::succeed));
        time.advanceTimeBy(Duration.ofMillis(nextPollMillis - 1));

        assertThat(begun).containsExactly(1L);
        assertThat(group.received(BuiltIn.Report.class))
                .extracting(BuiltIn.Report::number)
                .containsExactly(2L);
        assertThat(group.received(BuiltIn.Settle.class))
                .containsExactly(new BuiltIn.Settle("mailer", 1, List.of(1L), 0, 0, true));
        assertThat(group.received(BuiltIn.GetBacklog.class)).hasSize(1);
        time.advanceTimeBy(Duration.ofMillis(1));
        assertThat(group.received(BuiltIn.GetBacklog.class)).hasSize(2);
    }

    @Test
    void bytesAreComparedByTheirContentAsOrderingKeys() {
        offer(4, List.of(event(1, 1), event(2, 1), event(3, 2)));

        start(client.consume(
                MAILER,
                8,
                order -> new byte[] {(byte) order.customer()},
                delivery -> succeed(delivery).then(Mono.never())));

        assertThat(begun).containsExactly(1L, 3L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void orderingKeyThatIsNoValueStopsTheDeliveries(boolean isArray) {
        offer(4, List.of(event(1, 1)));
        AtomicInteger count = new AtomicInteger();

        start(client.consume(
                MAILER,
                8,
                order -> isArray ? new int[] {1} : new UnstableHash(count.incrementAndGet()),
                this::succeed));

        assertThat(begun).isEmpty();
        assertThat(group.received(BuiltIn.Report.class))
                .singleElement()
                .matches(report -> report.cause().contains("The ordering keys of two equal events differ"));
    }

    @Test
    void onlySomeEventsAreListedWhileMoreThanAHundredKeysFail() {
        offer(4, events(180, number -> (int) number));

        start(client.consume(
                BY_CUSTOMER,
                180,
                delivery -> Mono.delay(Duration.ofSeconds(5), time).then(Mono.error(new OutageException()))));
        time.advanceTimeBy(Duration.ofSeconds(5));

        List<Long> listed = group.received(BuiltIn.Report.class).stream()
                .map(BuiltIn.Report::number)
                .toList();
        assertThat(listed)
                .containsAll(LongStream.rangeClosed(1, 100).boxed().toList())
                .hasSizeBetween(125, 155);
    }

    @Test
    void eventThatDidNotFitIntoAnAnswerIsAskedForAgainAtOnce() {
        Sinks.Empty<Void> allAreQueued = Sinks.empty();
        offer(4, events(66, number -> (int) number % 2));
        group.on(
                BuiltIn.GetWaiting.class,
                asked -> Mono.just(new BuiltIn.WaitingPage(
                        65,
                        asked.again().stream()
                                .limit(1)
                                .map(number -> event(number, (int) (number % 2)))
                                .toList(),
                        List.of(),
                        false)));

        start(client.consume(
                BY_CUSTOMER,
                8,
                delivery ->
                        succeed(delivery).then(delivery.event().number() > 64 ? Mono.never() : allAreQueued.asMono())));
        allAreQueued.emitEmpty(FAIL_FAST);
        assertThat(begun).hasSize(64);

        time.advanceTimeBy(Duration.ofMillis(40));
        assertThat(begun).hasSize(66).doesNotHaveDuplicates();
    }

    @Test
    void workerWithEnoughEventsOnlyRenewsItsLease() {
        offer(3, events(100, number -> (int) number));
        group.inTurn(BuiltIn.Settle.class, batch(List.of(event(101, 101))), batch(List.of()));
        BuiltIn.Settle fetch = new BuiltIn.Settle("mailer", 1, List.of(), 100, 100, false);
        BuiltIn.Settle renewal = new BuiltIn.Settle("mailer", 1, List.of(), 101, 0, false);

        start(client.consume(BY_CUSTOMER, 1, delivery -> Mono.never()));
        time.advanceTimeBy(ConsumerWorker.RENEWAL);
        assertThat(group.received(BuiltIn.Settle.class)).containsExactly(fetch);

        time.advanceTimeBy(Duration.ofMillis(20));
        assertThat(group.received(BuiltIn.Settle.class)).containsExactly(fetch, renewal);
    }

    @Test
    void fullWorkerStillFetchesTheEventsThatItsKeysWaitFor() {
        BuiltIn.WaitingPage page = new BuiltIn.WaitingPage(1, List.of(event(5, 1)), List.of(), false);
        group.inTurn(BuiltIn.GetWaiting.class, Mono.just(page));
        EventFetcher fetcher = fetcherOf(worker());

        assertThat(fetcher.exchange(List.of(), 9, 0, List.of(5L)).toFuture()).isCompletedWithValue(page);
        assertThat(fetcher.exchange(List.of(), 9, 0, List.of()).toFuture()).isCompleted();
        assertThat(group.received(BuiltIn.GetWaiting.class)).hasSize(1);
    }

    static Stream<Arguments> failuresOfAFetch() {
        return Stream.of(
                arguments(new RaftException.ResultLost("is too large", null), 100),
                arguments(new RaftException.Rejected("is too large", null), 100),
                arguments(new Refusal("is too large"), 100),
                arguments(new RaftException.Unavailable("no leader"), 3_200));
    }

    @ParameterizedTest
    @MethodSource("failuresOfAFetch")
    void pagesShrinkOnlyAfterAFailureThatTheirSizeMayHaveCaused(Throwable failure, int maxPageEvents) {
        group.inTurn(BuiltIn.GetWaiting.class, Mono.error(failure));
        ConsumerWorker<Order> worker = worker();

        assertThat(fetcherOf(worker).exchange(List.of(), 0, 3_200, List.of()).toFuture())
                .isCompletedExceptionally();
        assertThat(worker.maxPageEvents).isEqualTo(maxPageEvents);
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 1"})
    void effectIsTriedAgainOnlyAfterAnErrorThatReactorDoesNotSignal(boolean isFatal, int attemptCount) {
        offer(4, List.of(event(1, 1)));
        start(client.consume(MAILER, delivery -> succeed(delivery).then(Mono.never())));

        Schedulers.fromExecutor(Runnable::run).schedule(() -> {
            if (isFatal) {
                throw new NoClassDefFoundError("is expected by the test");
            }
            throw new OutageException();
        });
        time.advanceTimeBy(Duration.ofSeconds(6));

        assertThat(begun).hasSize(attemptCount);
    }

    private ConsumerWorker<Order> worker() {
        return new ConsumerWorker<>(new Calls(group, time), BY_CUSTOMER, null, this::succeed);
    }

    private static EventFetcher fetcherOf(ConsumerWorker<Order> worker) {
        return new EventFetcher(worker, new ConsumerLease(worker, 1, 0), true);
    }

    private void start(Mono<Void> worker) {
        workers.add(worker.subscribe(
                none -> {}, failure -> end = failure.getClass().getSimpleName(), () -> end = "complete"));
    }

    private Mono<Void> succeed(Delivery<Order> delivery) {
        return Mono.fromRunnable(() -> begun.add(delivery.event().number()));
    }

    /** The first claim gets these events, and then no more are waiting. */
    private void offer(int level, List<BuiltIn.Waiting> events) {
        group.inTurn(BuiltIn.GetBacklog.class, backlog(level, events.size()), backlog(level, 0));
        group.inTurn(BuiltIn.Claim.class, batch(events));
    }

    private static Mono<BuiltIn.Batch> batch(List<BuiltIn.Waiting> events) {
        return Mono.just(new BuiltIn.Batch(1, events));
    }

    private static Mono<BuiltIn.Backlog> backlog(int level, int waiting) {
        return Mono.just(new BuiltIn.Backlog("event/Order", 1, waiting, false, level >= 3, level >= 4));
    }

    private static List<BuiltIn.Waiting> events(int count, LongFunction<Integer> customer) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(number -> event(number, customer.apply(number)))
                .toList();
    }

    private static BuiltIn.Waiting event(long number, int customer) {
        return new BuiltIn.Waiting(number, 1, 1, "{\"customer\":" + customer + ",\"number\":" + number + "}");
    }

    /** All are equal, although their hashes differ. */
    private record UnstableHash(int hash) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof UnstableHash;
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** It has no stack trace, because each failure is logged. */
    private static final class OutageException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        OutageException() {
            super("the other system is down", null, false, false);
        }
    }
}
