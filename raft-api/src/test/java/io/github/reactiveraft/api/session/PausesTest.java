package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

class PausesTest {

    private static final Duration FIRST = Duration.ofMillis(10);
    private static final Duration LONGEST = Duration.ofMillis(30);
    private static final LeaderChange NOBODY = new LeaderChange(2, Optional.empty());
    private static final LeaderChange SOMEBODY = new LeaderChange(2, Optional.of(NodeId.of("n2")));

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Sinks.Many<LeaderChange> leaders = Sinks.many().replay().latest();
    private final Pauses pauses = pauses(leaders.asFlux());

    private Pauses pauses(Flux<LeaderChange> told) {
        return new Pauses(FIRST, LONGEST, told, false, clock);
    }

    @AfterEach
    void stop() {
        clock.dispose();
    }

    @Test
    void eachIsTwiceAsLongUpToTheLongest() {
        assertTakes(pauses.next(), 10);
        assertTakes(pauses.next(), 20);
        assertTakes(pauses.next(), 30);
        assertTakes(pauses.next(), 30);

        pauses.restart();

        assertTakes(pauses.next(), 10);
    }

    @Test
    void newLeaderEndsAPauseAndTheNextIsShort() {
        leaders.tryEmitNext(NOBODY);
        assertTakes(pauses.next(), 10);

        StepVerifier.create(pauses.next().then())
                .expectSubscription()
                .then(() -> leaders.tryEmitNext(SOMEBODY))
                .verifyComplete();

        assertTakes(pauses.next(), 10);
    }

    @Test
    void knownLeaderEndsNoPause() {
        leaders.tryEmitNext(SOMEBODY);

        assertTakes(pauses.next(), 10);
        assertTakes(pauses.next(), 20);
    }

    @Test
    void knownLeaderThatWasNotAskedEndsTheFirstPause() {
        leaders.tryEmitNext(SOMEBODY);
        Pauses afterwards = new Pauses(FIRST, LONGEST, leaders.asFlux(), true, clock);

        assertTakes(afterwards.next(), 0);
        assertTakes(afterwards.next(), 10);
    }

    @Test
    void newLeaderBetweenTwoPausesIsNotMissed() {
        leaders.tryEmitNext(NOBODY);
        assertTakes(pauses.next(), 10);
        leaders.tryEmitNext(SOMEBODY);

        assertTakes(pauses.next(), 0);
        assertTakes(pauses.next(), 10);
    }

    /** After a partition, a client may find the same leader again. */
    @Test
    void reachableAgainLeaderEndsAPause() {
        leaders.tryEmitNext(SOMEBODY);
        assertTakes(pauses.next(), 10);

        StepVerifier.create(pauses.next().then())
                .expectSubscription()
                .then(() -> leaders.tryEmitNext(SOMEBODY))
                .verifyComplete();
    }

    @Test
    void fullPauseIsNotEndedByALeader() {
        leaders.tryEmitNext(SOMEBODY);

        assertTakes(pauses.nextFull(), 10);
    }

    @Test
    void endOfTheLeaderStreamEndsNoPause() {
        assertTakes(pauses(Flux.empty()).next(), 10);
        assertTakes(pauses(Flux.error(new IllegalStateException("gone"))).next(), 10);
    }

    private void assertTakes(Mono<?> pause, long millis) {
        AtomicBoolean isOver = new AtomicBoolean();
        pause.subscribe(null, null, () -> isOver.set(true));
        for (long at = 0; at < millis; at++) {
            assertThat(isOver).as("after %d ms", at).isFalse();
            clock.advanceTimeBy(Duration.ofMillis(1));
        }
        assertThat(isOver).as("after %d ms", millis).isTrue();
    }
}
