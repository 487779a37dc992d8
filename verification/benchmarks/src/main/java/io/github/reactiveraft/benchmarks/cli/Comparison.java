package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.results.Report;
import io.github.reactiveraft.benchmarks.results.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures several systems in turns, so that a slow minute of the machine hits all of them. Each has its own cluster,
 * which is idle while another one is measured. A system that fails is reported and left out from then on.
 */
abstract class Comparison extends Scenario {

    @Option(names = "--seconds", description = "How long each point is measured.")
    private int seconds = 10;

    @Option(names = "--repeat", description = "How often each point is measured.")
    private int roundCount = 3;

    @Mixin
    private WarmUp warmUp = new WarmUp();

    private final Map<String, Sampler> running = new LinkedHashMap<>();

    /** Starts a cluster of a system. */
    abstract Cluster start(String system);

    /** Prints each sample. Each series of points has a warm-up of its own. */
    final Report compare(List<String> systems, List<List<Point>> series) {
        requireBuilt(systems);
        List<Sample> samples = new ArrayList<>();
        try {
            for (String system : new LinkedHashSet<>(systems)) {
                note(system + ": starting");
                attempt(system, () -> running.put(system, new Sampler(start(system), this::note)));
            }
            series.forEach(points -> measure(points, samples));
            return new Report(samples, Machine.origin(running.keySet()));
        } finally {
            running.values().forEach(sampler -> sampler.cluster().close());
        }
    }

    private void measure(List<Point> points, List<Sample> samples) {
        inTurns(0, sampler -> sampler.warmUp(points, warmUp));
        for (int round = 0; round < roundCount; round++) {
            for (Point point : points) {
                inTurns(round, sampler -> {
                    Sample sample = sampler.sample(point, Duration.ofSeconds(seconds));
                    print(sample.result());
                    samples.add(sample);
                    if (sample.figures().number("doneCount") == 0) {
                        fail(sample.system() + ", " + sample.point() + ": no call succeeded");
                    }
                });
            }
        }
    }

    /** Each round begins with another system. */
    private void inTurns(int round, Consumer<Sampler> work) {
        List<Sampler> order = new ArrayList<>(running.values());
        Collections.rotate(order, -round);
        for (Sampler sampler : order) {
            String system = sampler.cluster().spec().system();
            if (!attempt(system, () -> work.accept(sampler))) {
                running.remove(system);
                sampler.cluster().close();
            }
        }
    }
}
