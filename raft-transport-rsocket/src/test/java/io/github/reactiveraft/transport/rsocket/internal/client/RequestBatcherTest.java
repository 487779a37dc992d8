package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.internal.client.RequestBatcher.Item;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class RequestBatcherTest {

    private record Sent(List<Item> items, Sinks.Empty<Void> end) {

        void answer(RequestBatcher batcher) {
            batcher.deferSends(() -> items.forEach(item -> item.succeed(Bytes.empty())));
            end.tryEmitEmpty();
        }
    }

    private final List<Sent> sent = new ArrayList<>();
    private final VirtualTimeScheduler timers = VirtualTimeScheduler.create();
    private final AtomicInteger busyCount = new AtomicInteger();
    private final Sinks.Empty<Void> holdTimer = Sinks.empty();
    private final RequestBatcher batcher =
            new RequestBatcher(this::record, timers, busyCount, holdTimer.asMono(), Runnable::run);

    private Mono<Void> record(RequestBatcher from, List<Item> items) {
        Sent next = new Sent(items, Sinks.empty());
        sent.add(next);
        return next.end().asMono();
    }

    private Mono<Bytes> request(int length) {
        return batcher.send(new BatchItem(null, Bytes.of(new byte[length])));
    }

    private void ask(int count, int length) {
        IntStream.range(0, count).forEach(i -> request(length).subscribe());
    }

    private List<Integer> sizes() {
        return sent.stream().map(each -> each.items().size()).toList();
    }

    @Test
    void at200ASecondARequestWaitsForATenthOfItsRoundTripAtMost() {
        Duration answer = Duration.ofMillis(300);
        RequestBatcher far = new RequestBatcher(
                (self, items) -> Mono.delay(answer, timers)
                        .doOnNext(due -> self.deferSends(() -> items.forEach(item -> item.succeed(Bytes.empty()))))
                        .then(),
                timers);
        List<Long> millis = new ArrayList<>();

        Flux.interval(Duration.ofMillis(5), timers)
                .take(600, false)
                .flatMapSequential(
                        tick -> far.send(new BatchItem(null, Bytes.empty())).elapsed(timers))
                .skip(200)
                .subscribe(timed -> millis.add(timed.getT1()));
        timers.advanceTimeBy(Duration.ofSeconds(4));

        assertThat(millis).hasSize(400).allMatch(taken -> taken <= 330);
    }

    @Test
    void firstTwoRequestsAreSentAtOnce() {
        ask(2, 10);

        assertThat(sizes()).containsExactly(1, 1);
    }

    @Test
    void laterRequestsAreBatched() {
        ask(7, 10);
        assertThat(sizes()).containsExactly(1, 1);

        sent.get(0).answer(batcher);
        assertThat(sizes()).containsExactly(1, 1, 5);
    }

    @Test
    void busyGroupSendsOneBatchAtATimeOnlyWhileAnotherIsBusy() {
        RequestBatcher other = otherBusyGroup();
        batcher.deferSends(() -> ask(6, 10));
        ask(3, 10);
        assertThat(sizes()).containsExactly(1, 6);

        sent.get(0).answer(other);
        sent.get(1).answer(batcher);
        ask(1, 10);
        assertThat(sizes()).containsExactly(1, 6, 3, 1);
    }

    @Test
    void singleRequestHoldsNothingBackBesideABusyGroup() {
        otherBusyGroup();

        ask(2, 10);

        assertThat(sizes()).containsExactly(1, 1, 1);
    }

    @Test
    void slowBatchHoldsTheNextOneBackOnlyUntilTheTimerEnds() {
        otherBusyGroup();
        batcher.deferSends(() -> ask(6, 10));
        ask(1, 10);
        assertThat(sizes()).containsExactly(1, 6);

        holdTimer.tryEmitEmpty().orThrow();

        assertThat(sizes()).containsExactly(1, 6, 1);
    }

    private RequestBatcher otherBusyGroup() {
        RequestBatcher other = new RequestBatcher(this::record, timers, busyCount, holdTimer.asMono(), Runnable::run);
        other.send(new BatchItem(null, Bytes.empty())).subscribe();
        return other;
    }

    @Test
    void fullBatchIsSentAtOnce() {
        ask(2 + Batch.MAX_COUNT + 5, 0);
        assertThat(sizes()).containsExactly(1, 1, Batch.MAX_COUNT);

        ask(5, Batch.MAX_BYTES / 4 - 100);
        assertThat(sizes().subList(0, 4)).startsWith(1, 1, Batch.MAX_COUNT);
        sent.forEach(each -> assertThat(each.items().stream()
                        .mapToInt(item -> Batch.encodedBytes(item.request()))
                        .sum())
                .isLessThanOrEqualTo(Batch.MAX_BYTES));
    }

    @Test
    void batchIsFilledUpToItsBytes() {
        int length = Batch.MAX_BYTES / 32 - Batch.encodedBytes(new BatchItem(null, Bytes.empty()));

        ask(2 + 32 + 1, length);

        assertThat(sizes()).containsExactly(1, 1, 32);
    }

    @Test
    void batchOfCancelledRequestsTakesNoPlaceInFlight() {
        ask(2, 10);
        request(10).subscribe().dispose();

        sent.get(0).answer(batcher);
        ask(1, 10);

        assertThat(sizes()).containsExactly(1, 1, 1);
    }

    @Test
    void requestsThatFollowABatchAreBatched() {
        ask(2, 10);
        IntStream.range(0, 5)
                .forEach(i -> request(10).flatMap(answer -> request(10)).subscribe());
        sent.get(0).answer(batcher);
        sent.get(1).answer(batcher);

        sent.get(2).answer(batcher);

        assertThat(sizes()).containsExactly(1, 1, 5, 5);
    }

    @Test
    void cancelledRequestIsNotSent() {
        ask(2, 10);
        Disposable withdrawn = request(10).subscribe();
        ask(1, 10);
        withdrawn.dispose();

        sent.get(0).answer(batcher);

        assertThat(sizes()).containsExactly(1, 1, 1);
    }

    @Test
    void cancelledRequestsDoNotPileUpOnAStalledConnection() {
        ask(100, Batch.MAX_BYTES / 5);

        List<WeakReference<Bytes>> payloads = IntStream.range(0, 100)
                .mapToObj(number -> cancelled(Batch.MAX_BYTES / 5))
                .toList();
        System.gc();

        assertThat(payloads).filteredOn(payload -> payload.get() != null).hasSizeLessThan(10);
        assertThat(sizes()).hasSize(8);
    }

    private WeakReference<Bytes> cancelled(int length) {
        Bytes payload = Bytes.of(new byte[length]);
        batcher.send(new BatchItem(null, payload)).subscribe().dispose();
        return new WeakReference<>(payload);
    }

    @Test
    void concurrentRequestsAreAllAnswered() throws InterruptedException {
        RequestBatcher direct = new RequestBatcher(
                (self, items) -> Mono.fromRunnable(() -> self.deferSends(
                        () -> items.forEach(item -> item.succeed(item.request().payload())))),
                timers);
        List<Thread> threads = IntStream.range(0, 4)
                .mapToObj(i -> new Thread(() -> {
                    for (int n = 0; n < 2_000; n++) {
                        assertThat(direct.send(new BatchItem(null, Bytes.of(new byte[n % 7])))
                                        .block(Peers.SOON))
                                .isNotNull();
                    }
                }))
                .toList();
        List<Throwable> failures = new ArrayList<>();
        threads.forEach(thread -> thread.setUncaughtExceptionHandler((which, failure) -> failures.add(failure)));
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(failures).isEmpty();
    }

    @Test
    void onASlowLinkMoreThanEightFullBatchesAreSentAtThePace() {
        measureRoundTrip(Duration.ofMillis(160));

        batcher.deferSends(() -> ask(10 * 4 + 1, Batch.MAX_BYTES / 4 - 100));

        assertThat(sent).hasSize(8);
        timers.advanceTimeBy(Duration.ofMillis(10));
        assertThat(sent).hasSize(9);
    }

    @Test
    void noMoreItemsAreInFlightThanAMemberTakes() {
        measureRoundTrip(Duration.ofMillis(160));

        batcher.deferSends(() -> ask(9 * Batch.MAX_COUNT, 1));
        timers.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(sizes()).hasSize(8).containsOnly(Batch.MAX_COUNT);
        sent.get(0).answer(batcher);
        assertThat(sent).hasSize(9);
    }

    private void measureRoundTrip(Duration time) {
        ask(1, 1);
        timers.advanceTimeBy(time);
        sent.remove(0).answer(batcher);
    }
}
