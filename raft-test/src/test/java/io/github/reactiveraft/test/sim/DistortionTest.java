package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DistortionTest {
    private static Stream<Long> values(Limit limit, boolean isExtreme) {
        return LongStream.range(0, 60)
                .mapToObj(seed -> new Distortion(new SplittableRandom(seed), isExtreme).valueOf(limit));
    }

    @ParameterizedTest
    @EnumSource
    void everyLimitIsSometimesAsInProductionAndSometimesFarFromIt(Limit limit) {
        assertThat(values(limit, false))
                .contains(limit.inProduction())
                .anyMatch(value -> value <= limit.inProduction() / 5);
        assertThat(values(limit, true)).contains(1L).allMatch(value -> value >= 1);
    }

    @Test
    void clockAndSchedulersOfAProcessCarryTheSameLimits() {
        Simulation simulation = Simulation.ofSeed(1);
        simulation.distortLimits(true);
        SimProcess process = simulation.process("n1");

        assertThat(Stream.of(process.time(), process.loop(), simulation.scheduler())
                        .map(DistortionTest::all))
                .containsOnly(all(simulation.tuning()))
                .doesNotContain(all(Tuning.PRODUCTION));
    }

    private static List<Long> all(Object source) {
        return Stream.of(Limit.values()).map(Tuning.of(source)::valueOf).toList();
    }
}
