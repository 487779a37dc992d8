package io.github.reactiveraft.core.runtime.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class DrainLoopTest {

    private final DrainLoop drain = new DrainLoop();
    private final Queue<Integer> work = new ArrayDeque<>();
    private final List<Integer> done = new ArrayList<>();
    private final List<Sinks.One<Integer>> rounds = new ArrayList<>();

    @Test
    void beginsWithWhatWasThereBeforeTheSubscription() {
        work.add(1);
        drain.wake();

        drain.rounds(() -> Mono.justOrEmpty(work.poll())).subscribe(done::add);

        assertThat(done).containsExactly(1);
    }

    @Test
    void everyWakeUpWhileNothingIsUnderWayIsARound() {
        drain.rounds(() -> Mono.justOrEmpty(work.poll())).subscribe(done::add);

        for (int i = 1; i <= 3; i++) {
            work.add(i);
            drain.wake();
        }

        assertThat(done).containsExactly(1, 2, 3);
    }

    @Test
    void wakeUpsDuringARoundDoNotPileUp() {
        drain.rounds(this::begin).subscribe(done::add);

        for (int i = 0; i < 1_000; i++) {
            drain.wake();
        }
        assertThat(rounds).as("one at a time").hasSize(1);
        for (int next = 0; next < rounds.size(); next++) {
            rounds.get(next).tryEmitValue(next).orThrow();
        }

        assertThat(done).containsExactly(0, 1, 2);
    }

    @Test
    void goesOnWithoutAWakeUpWhileThereIsMore() {
        drain.rounds(() -> Mono.justOrEmpty(work.poll()), () -> !work.isEmpty()).subscribe(done::add);
        work.addAll(List.of(1, 2, 3));

        drain.wake();

        assertThat(done).containsExactly(1, 2, 3);
    }

    @Test
    void roundThatFailsIsTheLast() {
        List<Throwable> failures = new ArrayList<>();
        drain.rounds(() -> Flux.<Integer>error(new IllegalStateException("no disk")), () -> true)
                .subscribe(done::add, failures::add);

        drain.wake();

        assertThat(failures)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessage("no disk"));
    }

    private Mono<Integer> begin() {
        Sinks.One<Integer> round = Sinks.one();
        rounds.add(round);
        return round.asMono();
    }
}
