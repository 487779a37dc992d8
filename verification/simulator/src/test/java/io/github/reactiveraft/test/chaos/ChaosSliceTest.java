package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.Fault;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A slice of the chaos sweep, so that a build notices at once what the sweep would find first. */
@ExtendWith(Quiet.class)
@Tag("slow")
class ChaosSliceTest {

    private static final Duration DURATION = Duration.ofSeconds(30);

    static LongStream seeds() {
        return LongStream.rangeClosed(106, 117);
    }

    @Test
    void everyFaultIsEnabledSomewhere() {
        SortedSet<Fault> enabled = new TreeSet<>();
        seeds().forEach(seed -> enabled.addAll(ChaosPlan.of(seed, DURATION).faults()));

        assertThat(enabled).containsExactly(Fault.values());
    }

    @Test
    void releasesMixSomewhere() {
        assertThat(seeds().mapToObj(seed -> ChaosPlan.of(seed, DURATION))).anyMatch(ChaosPlan::mixesReleases);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void nothingIsViolatedAndNothingInDoubt(long seed) {
        ChaosReport report = ChaosRun.of(
                ChaosPlan.of(seed, DURATION), "ChaosRun.of(ChaosPlan.of(" + seed + ", Duration.ofSeconds(30)), \"\")");

        assertThat(report.violation()).isEmpty();
        assertThat(report.doubt()).isEmpty();
        assertThat(report.operationCount()).isGreaterThan(50);
    }

    @Tag("sweep")
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(
            longs = {
                43,
                27_013_200_270L,
                27_013_200_359L,
                27_013_201_054L,
                27_013_201_466L,
                27_013_202_636L,
                27_010_880_058L,
                27_010_880_354L,
                27_010_890_430L
            })
    void wholeRunsThatHaveOnceRaisedAnAlarm(long seed) {
        ChaosReport report = ChaosRun.of(ChaosPlan.of(seed), "replay " + seed);

        assertThat(report.violation()).isEmpty();
    }
}
