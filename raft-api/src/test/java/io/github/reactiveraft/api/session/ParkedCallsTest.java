package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class ParkedCallsTest {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<Integer> sent = new ArrayList<>();
    private Flux<LeaderChange> leaders = Flux.never();
    private final ParkedCalls calls =
            new ParkedCalls(() -> new Pauses(PAUSE, PAUSE, leaders, true, clock), () -> 0, false);

    @AfterEach
    void stop() {
        clock.dispose();
    }

    @Test
    void callThatIsReleasedDuringAnEarlierReleaseKeepsItsPlaceAndThePace() {
        Sinks.Many<LeaderChange> changes = Sinks.many().multicast().directBestEffort();
        leaders = changes.asFlux();
        IntStream.range(0, 600).forEach(call -> park(call).subscribe());
        changes.tryEmitNext(leader(1)).orThrow();

        park(600).subscribe();
        changes.tryEmitNext(leader(2)).orThrow();

        assertThat(sent).hasSize(256);
        clock.advanceTimeBy(Duration.ofMillis(1));
        assertThat(sent).hasSize(512);
        clock.advanceTimeBy(Duration.ofMillis(1));
        assertThat(sent).isEqualTo(IntStream.rangeClosed(0, 600).boxed().toList());
    }

    @Test
    void pauseOfACancelledCallDoesNotEndThatOfALaterOne() {
        BaseSubscriber<Throwable> cancelled = new BaseSubscriber<>() {};
        leaders = Flux.defer(() -> {
            leaders = Flux.never();
            cancelled.dispose();
            park(2).subscribe();
            return Flux.just(leader(1));
        });

        park(1).subscribe(cancelled);

        assertThat(sent).isEmpty();
        clock.advanceTimeBy(PAUSE);
        assertThat(sent).containsExactly(2);
    }

    @Test
    void noTimerRunsOnceAllCallsAreReleased() {
        leaders = Flux.just(leader(1));
        park(1).subscribe();
        clock.advanceTimeBy(PAUSE);
        long taskCount = clock.getScheduledTaskCount();

        clock.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(sent).containsExactly(1);
        assertThat(clock.getScheduledTaskCount()).isEqualTo(taskCount);
    }

    private Mono<Throwable> park(int call) {
        return calls.park(calls.enter(), 0).doOnSuccess(none -> sent.add(call));
    }

    private static LeaderChange leader(long term) {
        return new LeaderChange(term, Optional.of(NodeId.of("n1")));
    }
}
