package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A parallel worker whose calls fail, or whose effects hold up others. The customer 0 is the empty key. */
class ParallelDeliveriesTest {

    record Order(Optional<String> customer, long number) {}

    private static final DurableConsumer<Order> MAILER =
            DurableConsumer.of("mailer", Order.class).orderedBy("customer");
    private static final Duration TICK = Duration.ofMillis(20);

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ScriptedGroup group = new ScriptedGroup();
    private final ServiceClient client = ServiceClient.of(group, time);
    private final Disposable.Composite workers = Disposables.composite();
    private final Sinks.Empty<Void> answer = Sinks.empty();
    private final List<Long> begun = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();

    @BeforeEach
    void grantWhatWorkersAskFor() {
        group.inTurn(BuiltIn.GetBacklog.class, backlog(1), backlog(0));
        group.inTurn(BuiltIn.Settle.class, batch(List.of()));
        group.inTurn(BuiltIn.GetWaiting.class, page(List.of(), false));
        group.inTurn(BuiltIn.Report.class, Mono.empty());
    }

    /** Running effects are known to the whole process, so all must end. */
    @AfterEach
    void stopWorkers() {
        workers.dispose();
        time.advanceTimeBy(BuiltIn.LEASE);
    }

    static Stream<Arguments> failuresOfAFetch() {
        return Stream.of(
                arguments(new RaftException.Unavailable("no leader"), true),
                arguments(new RaftException.ResultLost("is too large", null), true),
                arguments(new Refusal("is too large"), true),
                arguments(new IllegalStateException("is broken"), false));
    }

    @ParameterizedTest
    @MethodSource("failuresOfAFetch")
    void leaseGoesOnAfterAFailureThatMayPassOrThatASmallerPageAvoids(Throwable failure, boolean goesOn) {
        group.inTurn(
                BuiltIn.GetWaiting.class,
                Mono.error(failure),
                page(List.of(event(2, 2)), false),
                page(List.of(), false));

        consume(List.of(event(1, 1)), Mono.empty());
        time.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(begun).isEqualTo(goesOn ? List.of(1L, 2L) : List.of(1L));
        assertThat(failures).hasSize(goesOn ? 0 : 1);
    }

    @Test
    void stopAcknowledgesInSmallCallsAfterOneWasTooLargeAndReleasesWithTheLast() {
        group.inTurn(BuiltIn.GetWaiting.class, Mono.error(new RaftException.ResultLost("is too large", null)));
        consume(IntStream.rangeClosed(1, 250).mapToObj(n -> event(n, n)).toList(), answer.asMono());
        time.advanceTimeBy(TICK);
        answer.emitEmpty(FAIL_FAST);

        assertThat(client.stopWorkers(Duration.ofMinutes(1)).toFuture()).isCompleted();

        List<BuiltIn.Settle> sent = acknowledgements();
        assertThat(sent).extracting(settle -> settle.done().size()).containsExactly(100, 100, 50);
        assertThat(sent).extracting(BuiltIn.Settle::release).containsExactly(false, false, true);
        assertThat(sent.stream().flatMap(settle -> settle.done().stream())).doesNotHaveDuplicates();
    }

    @Test
    void stopWithAnEndlessGraceWaitsForTheEffect() {
        consume(List.of(event(1, 1)), answer.asMono());

        CompletableFuture<Void> stopped =
                client.stopWorkers(Duration.ofSeconds(Long.MAX_VALUE)).toFuture();
        time.advanceTimeBy(Duration.ofSeconds(30));
        assertThat(stopped).isNotDone();
        answer.emitEmpty(FAIL_FAST);

        assertThat(stopped).isCompleted();
        assertThat(acknowledgements()).containsExactly(new BuiltIn.Settle("mailer", 1, List.of(1L), 0, 0, true));
    }

    @Test
    void emptyPageDoesNotEndTheLeaseIfMoreEventsWait() {
        group.inTurn(
                BuiltIn.GetWaiting.class,
                page(List.of(), true),
                page(List.of(event(2, 2)), false),
                page(List.of(), false));

        consume(List.of(event(1, 1)), Mono.empty());
        time.advanceTimeBy(TICK.multipliedBy(2));

        assertThat(begun).containsExactly(1L, 2L);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 1, the empty key", "1, 0, 2, the key"})
    void onlyTheHangingEventIsListedAndItNamesTheBarrier(int first, int second, int barrier, String key) {
        // The name of the host is looked up once, on another thread.
        EffectThreads.processOf(time).block();
        consume(List.of(event(1, first), event(2, second), event(3, 2)), Mono.never());

        time.advanceTimeBy(Duration.ofSeconds(59));
        assertThat(causes()).isEmpty();
        time.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(begun).containsExactly(1L);
        assertThat(group.received(BuiltIn.Report.class))
                .map(BuiltIn.Report::number)
                .containsExactly(1L);
        assertThat(causes().get(0))
                .startsWith(BuiltIn.Failed.HOLDS_UP)
                .contains("event " + barrier + " is a barrier", "The call for " + key);
    }

    @Test
    void failingBarrierIsListedWithItsFailure() {
        Throwable outage = new IllegalStateException("is down");
        consume(
                List.of(event(1, 0), event(2, 1)),
                Mono.delay(Duration.ofSeconds(6), time).then(Mono.error(outage)));

        time.advanceTimeBy(Duration.ofSeconds(6));

        assertThat(causes())
                .singleElement()
                .asString()
                .contains("event 1 is a barrier")
                .endsWith(". " + outage);
    }

    @Test
    void computedKeyIsShownByItsValueAndALongOneIsCut() {
        assertThat(OrderingKeys.describe(Optional.of("ann"))).isEqualTo("the key ann");
        assertThat(OrderingKeys.describe("x".repeat(61))).isEqualTo("the key " + "x".repeat(60) + "...");
    }

    @Test
    void onlyTheSubscribersOfAWorkerCountAsItsOwn() {
        List<Boolean> found = new ArrayList<>();
        Mono<Void> probe = Mono.deferContextual(context -> {
            found.add(RunningEffects.isOfWorker(context));
            return Mono.empty();
        });

        probe.subscribe();
        consume(List.of(event(1, 1)), probe);
        time.advanceTimeBy(TICK);

        assertThat(found).containsExactly(false, true);
    }

    private void consume(List<BuiltIn.Waiting> claimed, Mono<Void> effect) {
        group.inTurn(BuiltIn.Claim.class, batch(claimed));
        workers.add(client.consume(MAILER, 1_000, delivery -> {
                    begun.add(delivery.event().number());
                    return effect;
                })
                .subscribe(none -> {}, failures::add));
    }

    private List<BuiltIn.Settle> acknowledgements() {
        return group.received(BuiltIn.Settle.class).stream()
                .filter(settle -> !settle.done().isEmpty())
                .toList();
    }

    private List<String> causes() {
        return group.received(BuiltIn.Report.class).stream()
                .map(BuiltIn.Report::cause)
                .toList();
    }

    private static Mono<BuiltIn.Backlog> backlog(int waiting) {
        return Mono.just(new BuiltIn.Backlog("event/Order", 1, waiting, false, true, true));
    }

    private static Mono<BuiltIn.Batch> batch(List<BuiltIn.Waiting> events) {
        return Mono.just(new BuiltIn.Batch(1, events));
    }

    private static Mono<BuiltIn.WaitingPage> page(List<BuiltIn.Waiting> events, boolean hasMore) {
        return Mono.just(new BuiltIn.WaitingPage(1, List.of(), events, hasMore));
    }

    private static BuiltIn.Waiting event(long number, int customer) {
        String key = customer == 0 ? "" : "\"customer\":\"c" + customer + "\",";
        return new BuiltIn.Waiting(number, 1, 1, "{" + key + "\"number\":" + number + "}");
    }
}
