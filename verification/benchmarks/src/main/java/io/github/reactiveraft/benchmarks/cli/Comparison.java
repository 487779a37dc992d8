package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.results.Report;
import io.github.reactiveraft.benchmarks.results.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures several systems in rounds. Only one cluster exists at a time, because even an idle one takes processor time
 * from the others. A system that fails is reported and left out from then on.
 */
abstract class Comparison extends Scenario {

    @Option(names = "--seconds", description = "How long each point is measured.")
    private int seconds = 10;

    @Option(names = "--repeat", description = "How often each system is started, warmed up and measured.")
    private int roundCount = 3;

    @Mixin
    private WarmUp warmUp = new WarmUp();

    /** Starts a cluster of a system. */
    abstract Cluster start(String system);

    /** Prints each sample. Each series of points has a warm-up of its own. */
    final Report compare(List<String> systems, List<List<Point>> series) {
        requireBuilt(systems);
        Set<String> working = new LinkedHashSet<>(systems);
        List<Sample> samples = new ArrayList<>();
        for (String system : alternating(List.copyOf(working), roundCount)) {
            if (working.contains(system) && !attempt(system, () -> measure(system, series, samples))) {
                working.remove(system);
            }
        }
        return new Report(samples, Machine.origin(working));
    }

    /** Every second round runs backwards, so that a machine that gets slower or faster favours no system. */
    static List<String> alternating(List<String> systems, int roundCount) {
        List<String> round = new ArrayList<>(systems);
        List<String> all = new ArrayList<>();
        for (int i = 0; i < roundCount; i++) {
            all.addAll(round);
            Collections.reverse(round);
        }
        return all;
    }

    private void measure(String system, List<List<Point>> series, List<Sample> samples) {
        note(system + ": starting");
        try (Cluster cluster = start(system)) {
            Sampler sampler = new Sampler(cluster, this::note);
            for (List<Point> points : series) {
                sampler.warmUp(points, warmUp);
                points.forEach(point -> samples.add(sample(sampler, point)));
            }
        }
    }

    private Sample sample(Sampler sampler, Point point) {
        Sample sample = sampler.sample(point, Duration.ofSeconds(seconds));
        print(sample.result());
        if (sample.figures().number("doneCount") == 0) {
            fail(sample.system() + ", " + sample.point() + ": no call succeeded");
        }
        return sample;
    }
}
