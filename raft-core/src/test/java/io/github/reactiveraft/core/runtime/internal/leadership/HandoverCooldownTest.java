package io.github.reactiveraft.core.runtime.internal.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.runtime.Bench;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HandoverCooldownTest {

    private final Bench bench = new Bench();
    private final HandoverCooldown cooldown = bench.succession.newCooldown();

    @Test
    void doublesUpToFifteenMinutes() {
        assertThat(cooldown.timeLeft()).isZero();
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
    void memberThatHasMissedEarlierCooldownsTakesTheLeadersLevel() {
        assertThat(cooldown.begin(3)).isEqualTo(3);
        assertThat(cooldown.timeLeft()).hasMinutes(8);
    }

    private long minutesOfTheNext() {
        cooldown.begin(1);
        Duration length = cooldown.timeLeft();
        bench.pass(length);
        assertThat(cooldown.timeLeft()).isZero();
        return length.toMinutes();
    }
}
