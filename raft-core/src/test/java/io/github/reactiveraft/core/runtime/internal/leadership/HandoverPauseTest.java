package io.github.reactiveraft.core.runtime.internal.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.runtime.Bench;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HandoverPauseTest {

    private final Bench bench = new Bench();
    private final HandoverPause pause = bench.succession.newPause();

    @Test
    void doublesUpToFifteenMinutes() {
        assertThat(pause.timeLeft()).isZero();
        assertThat(Stream.generate(this::minutesOfTheNext).limit(6)).containsExactly(2L, 4L, 8L, 15L, 15L, 15L);
    }

    @Test
    void forgetsOneDoublingInHalfAnHour() {
        Stream.generate(this::minutesOfTheNext).limit(10).forEach(minutes -> {});

        bench.pass(Duration.ofMinutes(60));
        assertThat(minutesOfTheNext()).isEqualTo(8);

        bench.pass(Duration.ofDays(1));
        assertThat(minutesOfTheNext()).isEqualTo(2);
    }

    @Test
    void memberThatHasMissedEarlierPausesTakesTheLeadersLevel() {
        assertThat(pause.begin(3)).isEqualTo(3);
        assertThat(pause.timeLeft()).hasMinutes(8);
    }

    private long minutesOfTheNext() {
        pause.begin(1);
        Duration length = pause.timeLeft();
        bench.pass(length);
        assertThat(pause.timeLeft()).isZero();
        return length.toMinutes();
    }
}
