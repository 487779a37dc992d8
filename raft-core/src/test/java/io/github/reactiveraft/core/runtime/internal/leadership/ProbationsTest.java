package io.github.reactiveraft.core.runtime.internal.leadership;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.runtime.Bench;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProbationsTest {

    private static final LeaderPolicy SET = LeaderPolicy.DEFAULTS.withFirstProbation(Duration.ofSeconds(30));

    private final Bench bench = new Bench();
    private final Probations probations = new Probations(bench.time, SET);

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
            shorter.onLost(N2);
            return shorter.timeLeft(N2).toSeconds();
        });

        assertThat(seconds.limit(10)).containsExactly(5L, 10L, 20L, 40L, 80L, 160L, 320L, 640L, 900L, 900L);
    }

    @Test
    void forgetsOneDoublingInHalfAnHour() {
        Stream.generate(this::secondsAfterAFailure).limit(3).forEach(seconds -> {});

        bench.pass(Duration.ofMinutes(30));
        assertThat(secondsAfterAFailure()).isEqualTo(120);

        bench.pass(Duration.ofHours(2));
        assertThat(probations.encode()).isEmpty();
        assertThat(secondsAfterAFailure()).isEqualTo(30);
    }

    @Test
    void countsOnceWhatManyGroupsNotice() {
        probations.onLost(N2);
        bench.pass(Duration.ofSeconds(2));

        assertThat(secondsAfterAFailure()).isEqualTo(28);
    }

    @Test
    void copiesThatTravelSlowlyDoNotProlongAProbation() {
        Probations other = new Probations(bench.time, SET);
        probations.onLost(N2);

        for (int hop = 0; hop < 15; hop++) {
            tell(probations, other);
            assertThat(other.has(N2)).isTrue();
            tell(other, probations);
        }
        bench.pass(Duration.ofSeconds(1));

        assertThat(probations.from(1)).isEmpty();
        assertThat(other.from(1)).isEmpty();
    }

    @Test
    void firstLossIsOnlyRememberedUnlessTheProbationIsSet() {
        Probations unset = new Probations(bench.time, LeaderPolicy.DEFAULTS);
        Probations next = new Probations(bench.time, LeaderPolicy.DEFAULTS);

        unset.onLost(N2);
        assertThat(unset.has(N2)).isFalse();

        bench.pass(Duration.ofMinutes(20));
        tell(unset, next);
        assertThat(next.has(N2)).isFalse();
        next.onLost(N2);
        assertThat(next.timeLeft(N2)).hasSeconds(30);

        bench.pass(Duration.ofMinutes(20));
        unset.onLost(N2);
        assertThat(unset.has(N2)).as("a loss is forgotten after half an hour").isFalse();
    }

    @Test
    void firstSlownessStartsAProbationAlsoRightAfterALoss() {
        Probations unset = new Probations(bench.time, LeaderPolicy.DEFAULTS);

        unset.onLost(N2);
        unset.onRecovered(N2);

        assertThat(unset.timeLeft(N2)).hasSeconds(30);
    }

    private void tell(Probations from, Probations to) {
        var lines = from.encode();
        bench.pass(Duration.ofSeconds(1));
        lines.forEach(line -> to.learn(new Fields(line), member -> true));
    }

    private int secondsAfterAFailure() {
        probations.onLost(N2);
        int seconds = 0;
        for (; probations.has(N2); seconds++) {
            bench.pass(Duration.ofSeconds(1));
        }
        return seconds;
    }
}
