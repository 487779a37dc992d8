package io.github.reactiveraft.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarmUpTest {

    private Duration loaded = Duration.ZERO;

    /** The compilers use half a processor until the code is compiled. */
    @ParameterizedTest
    @CsvSource({
        "20, 300, 0, 30, false",
        "20, 300, 70, 80, false",
        "20, 300, 71, 80, false",
        "20, 300, 73, 90, false",
        "20, 65, 70, 60, true",
        "20, 20, 70, 20, false",
        "20, 0, 70, 20, false"
    })
    void lastsUntilTheCompilersAreIdle(int least, int most, int compiledAt, int expected, boolean isWarned) {
        StringBuilder said = new StringBuilder();
        WarmUp warmUp = new WarmUp();
        warmUp.leastSeconds = least;
        warmUp.mostSeconds = most;

        warmUp.run(
                "ours",
                time -> loaded = loaded.plus(time),
                () -> Duration.ofSeconds(Math.min(loaded.toSeconds(), compiledAt))
                        .dividedBy(2),
                said::append);

        assertThat(loaded).hasSeconds(expected);
        assertThat(said.toString().contains("raise --max-warmup")).isEqualTo(isWarned);
    }
}
