package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Calls;
import io.github.reactiveraft.benchmarks.cluster.Measurement;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.benchmarks.results.Statistics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** The samples of one load. A sample that other work has disturbed is replaced, but its failed calls still count. */
final class SampleSeries {

    private final List<Measurement> samples = new ArrayList<>();

    private SampleSeries() {}

    /** Samples until so many are undisturbed, or until the attempts are used up. */
    static SampleSeries take(int wantedCount, Supplier<Measurement> sampler) {
        SampleSeries series = new SampleSeries();
        while (series.undisturbed().size() < wantedCount && series.samples.size() < Sampler.ATTEMPTS * wantedCount) {
            series.samples.add(sampler.get());
        }
        return series;
    }

    /** The slowest comes first. */
    private List<Measurement> undisturbed() {
        return samples.stream()
                .filter(sample -> !sample.costs().isDisturbed())
                .sorted(Comparator.comparingDouble(sample -> sample.calls().perSecond()))
                .toList();
    }

    /** The median throughput; NaN if every sample was disturbed. */
    double perSecond() {
        return Statistics.median(undisturbed(), sample -> sample.calls().perSecond());
    }

    /** The medians, with the costs of the sample in the middle. */
    Result figures() {
        List<Measurement> kept = undisturbed();
        List<Calls> calls = kept.stream().map(Measurement::calls).toList();
        List<Calls> failed = samples.stream()
                .map(Measurement::calls)
                .filter(Calls::hasFailures)
                .toList();
        Result figures = Result.of("perSecond", perSecond())
                .with("samples", calls.stream().map(Calls::perSecond).toList())
                .with("disturbedCount", samples.size() - kept.size())
                .with("p99Millis", Statistics.median(calls, each -> each.millis("p99")))
                .with(
                        "failedCount",
                        failed.stream().mapToLong(Calls::failedCount).sum())
                .with("failures", failed.stream().map(Calls::failure).toList());
        return kept.isEmpty() ? figures : figures.with(kept.get(kept.size() / 2).perCall());
    }
}
