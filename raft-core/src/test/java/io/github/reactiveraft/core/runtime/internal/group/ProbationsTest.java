package io.github.reactiveraft.core.runtime.internal.group;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.runtime.Bench;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProbationsTest {

    private final Bench bench = new Bench();
    private final Probations probations = bench.probations;

    @Test
    void doublesUpToFifteenMinutes() {
        assertThat(Stream.generate(this::secondsAfterAFailure).limit(7))
                .containsExactly(30, 60, 120, 240, 480, 900, 900);
    }

    @Test
    void doublesAShortFirstProbationUpToFifteenMinutesToo() {
        Probations shorter = new Probations(bench.time, new LeaderPolicy(Duration.ofSeconds(5), true));

        Stream<Long> seconds = Stream.generate(() -> {
            bench.pass(Duration.ofSeconds(10));
            shorter.failed(N2, "failed");
            return shorter.timeLeft(N2).toSeconds();
        });

        assertThat(seconds.limit(10)).containsExactly(5L, 10L, 20L, 40L, 80L, 160L, 320L, 640L, 900L, 900L);
    }

    @Test
    void forgetsOneDoublingInHalfAnHour() {
        Stream.generate(this::secondsAfterAFailure).limit(3).forEach(seconds -> {});

        bench.pass(Duration.ofMinutes(30));
        assertThat(secondsAfterAFailure()).isEqualTo(120);

        bench.pass(Duration.ofMinutes(90));
        assertThat(probations.encode()).isEmpty();
        assertThat(secondsAfterAFailure()).isEqualTo(30);
    }

    @Test
    void countsOnceWhatManyGroupsNotice() {
        probations.failed(N2, "failed");
        bench.pass(Duration.ofSeconds(2));

        assertThat(secondsAfterAFailure()).isEqualTo(28);
    }

    @Test
    void copiesThatTravelSlowlyDoNotProlongAProbation() {
        Probations other = new Probations(bench.time, LeaderPolicy.DEFAULTS);
        probations.failed(N2, "failed");

        for (int hop = 0; hop < 15; hop++) {
            tell(probations, other);
            assertThat(other.isOnProbation(N2)).isTrue();
            tell(other, probations);
        }
        bench.pass(Duration.ofSeconds(1));

        assertThat(probations.avoided()).isEmpty();
        assertThat(other.avoided()).isEmpty();
    }

    private void tell(Probations from, Probations to) {
        var lines = from.encode();
        bench.pass(Duration.ofSeconds(1));
        lines.forEach(line -> to.learn(new Fields(line), member -> true));
    }

    private int secondsAfterAFailure() {
        probations.failed(N2, "failed");
        int seconds = 0;
        for (; probations.isOnProbation(N2); seconds++) {
            bench.pass(Duration.ofSeconds(1));
        }
        return seconds;
    }
}
