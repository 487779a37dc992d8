package io.github.reactiveraft.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.benchmarks.cluster.Calls;
import io.github.reactiveraft.benchmarks.cluster.Costs;
import io.github.reactiveraft.benchmarks.cluster.Measurement;
import io.github.reactiveraft.benchmarks.probe.Words;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class SampleSeriesTest {

    private static final long SECOND = 1_000_000_000;

    private static Measurement undisturbed(int doneCount) {
        return sample(doneCount, 0, 0);
    }

    private static Measurement disturbed(int failedCount) {
        return sample(1, failedCount, SECOND);
    }

    private static Measurement sample(int doneCount, int failedCount, long foreignNanos) {
        Words answer = Words.of("loaded")
                .with("done", doneCount)
                .with("failed", failedCount)
                .with("lost", 0)
                .with("stalled", false)
                .with("why", "timeout")
                .with("nanos", SECOND)
                .with("p99", 1);
        return new Measurement(new Calls(answer), new Costs(SECOND, foreignNanos, 0, 0, List.of()), 0);
    }

    @Test
    void disturbedSamplesAreReplacedButTheirFailuresCount() {
        Iterator<Measurement> machine = List.of(undisturbed(100), disturbed(7), undisturbed(200), undisturbed(900))
                .iterator();

        SampleSeries series = SampleSeries.take(2, machine::next);

        assertThat(series.perSecond()).isEqualTo(150);
        assertThat(series.figures().number("failedCount")).isEqualTo(7);
    }

    @Test
    void aMachineThatIsNeverQuietGivesNoFigure() {
        SampleSeries series = SampleSeries.take(3, () -> disturbed(0));

        assertThat(series.perSecond()).isNaN();
        assertThat(series.figures().number("disturbedCount")).isEqualTo(12);
    }
}
