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
    void seriesTakeTurnsAndReplaceDisturbedSamplesButKeepTheirFailures() {
        Iterator<Measurement> machine = List.of(
                        undisturbed(10), disturbed(7), undisturbed(20), undisturbed(100), undisturbed(200))
                .iterator();
        SampleSeries first = new SampleSeries(2, machine::next);
        SampleSeries second = new SampleSeries(2, machine::next);

        SampleSeries.sampleInTurns(List.of(first, second));

        assertThat(first.perSecond()).isEqualTo(15);
        assertThat(second.perSecond()).isEqualTo(150);
        assertThat(second.figures().number("failedCount")).isEqualTo(7);
    }

    @Test
    void aMachineThatIsNeverQuietGivesNoFigure() {
        SampleSeries series = new SampleSeries(3, () -> disturbed(0));

        SampleSeries.sampleInTurns(List.of(series));

        assertThat(series.perSecond()).isNaN();
        assertThat(series.figures().number("disturbedCount")).isEqualTo(12);
    }
}
