package io.github.reactiveraft.core.runtime.internal.forwarding;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.runtime.Bench;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class ForwardWindowTest {

    private static final int COMMAND_BYTES = 16 * 1024;

    private final Bench bench = new Bench();
    private final List<Sent> sent = new ArrayList<>();

    private boolean takesBatches;

    private record Sent(List<Integer> numbers, BooleanSupplier isOverdue, Sinks.One<Bytes> answer) {
        int number() {
            return numbers.get(0);
        }
    }

    @Test
    void keepsAtMostWindowBytesUnansweredAndSendsTheRestInOrder() {
        ForwardWindow window = withPings(Mono.delay(Duration.ofMillis(1), bench.loop));
        int fitting = bench.limits.windowBytes() / COMMAND_BYTES;

        IntStream.range(0, fitting + 10).forEach(number -> submit(window, number));
        bench.passMillis(100);
        assertThat(sent).hasSize(fitting);
        sent.get(0).answer().tryEmitValue(Bytes.empty());

        assertThat(sent.stream().map(Sent::number))
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(0, fitting).boxed().toList());
    }

    @Test
    void sendsLittleWhileTheLinkCarriesNothing() {
        ForwardWindow window = withPings(Mono.never());

        IntStream.range(0, 100).forEach(number -> submit(window, number));
        bench.passMillis(1_900);

        assertThat(sent).hasSize(1);
    }

    @Test
    void onANarrowLinkOnlyAFewCommandsWaitForTheLeader() {
        ForwardWindow window = withPings(pongAfterMillisPerCommand(100));

        IntStream.range(0, 1_000).forEach(number -> submit(window, number, 1024));
        bench.passMillis(60_000);

        assertThat(sent).hasSizeBetween(8, 32);
    }

    @Test
    void longLinkIsNoNarrowOne() {
        ForwardWindow window = withPings(Mono.delay(Duration.ofMillis(300), bench.loop));

        IntStream.range(0, 1_000).forEach(number -> submit(window, number, 1024));
        bench.passMillis(6_000);

        assertThat(sent).hasSize(1_000);
    }

    @Test
    void wayThatHasBecomeLongerIsNoQueue() {
        AtomicInteger millis = new AtomicInteger(2);
        ForwardWindow window = withPings(Mono.defer(() -> Mono.delay(Duration.ofMillis(millis.get()), bench.loop)));
        submit(window, 0, 3_000);
        bench.passMillis(10);

        millis.set(60);
        IntStream.range(1, 3_000).forEach(number -> submit(window, number, 1024));
        bench.passMillis(6_000);

        assertThat(sent).hasSize(3_000);
    }

    @Test
    void commandThatIsCancelledWhileItWaitsIsNotSent() {
        ForwardWindow window = withPings(Mono.never());
        submit(window, 0);
        submit(window, 1);
        submit(window, 2).dispose();
        submit(window, 3);

        sent.get(0).answer().tryEmitValue(Bytes.empty());

        assertThat(sent).extracting(Sent::number).containsExactly(0, 1, 3);
    }

    @Test
    void answerIsOverdueUnlessEarlierCommandsAreBeingAnswered() {
        ForwardWindow window = withPings(Mono.just(true));
        IntStream.range(0, 3).forEach(number -> submit(window, number));
        BooleanSupplier isOverdue = sent.get(1).isOverdue();

        sent.get(0).answer().tryEmitValue(Bytes.empty());
        assertThat(isOverdue.getAsBoolean()).isFalse();
        assertThat(isOverdue.getAsBoolean()).isTrue();
        sent.get(2).answer().tryEmitValue(Bytes.empty());
        assertThat(isOverdue.getAsBoolean()).isTrue();
    }

    @Test
    void commandsBeyondTheFreeRequestsShareOneWhenAnAnswerComes() {
        takesBatches = true;
        ForwardWindow window = withPings(Mono.just(true));

        IntStream.range(0, 11).forEach(number -> submit(window, number, 10));
        assertThat(sent).hasSize(8);
        sent.get(0).answer().tryEmitValue(Bytes.empty());

        assertThat(sent.get(8).numbers()).containsExactly(8, 9, 10);
    }

    @Test
    void onALongLinkABatchDoesNotWaitForAnAnswer() {
        takesBatches = true;
        ForwardWindow window = withPings(Mono.just(true));
        submit(window, 0, 10);
        bench.passMillis(320);
        sent.remove(0).answer().tryEmitValue(Bytes.empty());

        IntStream.range(0, 11).forEach(number -> submit(window, number, 10));
        bench.passMillis(19);
        assertThat(sent).hasSize(8);
        bench.passMillis(1);

        assertThat(sent.get(8).numbers()).containsExactly(8, 9, 10);
    }

    @Test
    void commandsWithLargeResultsGoInSmallBatches() {
        takesBatches = true;
        ForwardWindow window = withPings(Mono.just(true));
        IntStream.range(0, 12).forEach(number -> submit(window, number, 10));

        sent.get(0).answer().tryEmitValue(Bytes.of(new byte[100_000]));

        assertThat(sent.stream().skip(8).map(Sent::numbers)).containsExactly(List.of(8, 9), List.of(10, 11));
    }

    @Test
    void batchIsCancelledWithItsLastCommand() {
        takesBatches = true;
        ForwardWindow window = withPings(Mono.just(true));
        List<Disposable> commands = IntStream.range(0, 10)
                .mapToObj(number -> submit(window, number, 10))
                .toList();
        sent.get(0).answer().tryEmitValue(Bytes.empty());

        commands.get(8).dispose();
        assertThat(sent.get(8).answer().currentSubscriberCount()).isOne();
        commands.get(9).dispose();

        assertThat(sent.get(8).answer().currentSubscriberCount()).isZero();
    }

    @Test
    void commandsThatHaveLeftDoNotCountTowardsAFullBatch() {
        takesBatches = true;
        ForwardWindow window = withPings(Mono.just(true));
        submit(window, 0, 1 << 20);
        sent.remove(0).answer().tryEmitValue(Bytes.empty());

        IntStream.range(0, 11).forEach(number -> submit(window, number, 10));

        assertThat(sent).hasSize(8);
    }

    /** The link carries one request after the other, and a ping waits behind them. */
    private Mono<?> pongAfterMillisPerCommand(long millis) {
        AtomicInteger carriedCount = new AtomicInteger();
        AtomicLong freeAt = new AtomicLong();
        return Mono.defer(() -> {
            long now = bench.loop.now(TimeUnit.MILLISECONDS);
            long busy = millis * (sent.size() - carriedCount.getAndSet(sent.size()));
            return Mono.delay(
                    Duration.ofMillis(freeAt.updateAndGet(free -> Math.max(free, now) + busy) - now), bench.loop);
        });
    }

    private ForwardWindow withPings(Mono<?> pong) {
        ForwardWindow.Link link = new ForwardWindow.Link() {
            @Override
            public boolean takesBatches() {
                return takesBatches;
            }

            @Override
            public @Nullable RaftException refusal(NodeId leader) {
                return null;
            }

            @Override
            public Mono<?> ping(NodeId leader) {
                return pong;
            }

            @Override
            public Mono<List<BatchOutcome>> send(List<ForwardedCommand> commands, BooleanSupplier isOverdue) {
                Sinks.One<Bytes> answer = Sinks.one();
                sent.add(new Sent(
                        commands.stream()
                                .map(one -> one.payload().buffer().getInt())
                                .toList(),
                        isOverdue,
                        answer));
                return answer.asMono()
                        .map(result -> Collections.nCopies(commands.size(), new BatchOutcome.Done(result)));
            }
        };
        return new ForwardWindow(bench.group(), link, Mono::subscribe);
    }

    private static Disposable submit(ForwardWindow window, int number) {
        return submit(window, number, COMMAND_BYTES - EntryBatch.ENTRY_OVERHEAD);
    }

    private static Disposable submit(ForwardWindow window, int number, int payloadBytes) {
        Bytes payload =
                Bytes.of(ByteBuffer.allocate(payloadBytes).putInt(number).array());
        return window.submit(N2, new Ticket(1, number + 1, number), payload, () -> true)
                .subscribe();
    }
}
