package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Calls;
import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Costs;
import io.github.reactiveraft.benchmarks.cluster.Measurement;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "cold-start", description = "Measures how soon new processes under full load reach their full speed.")
class ColdStartCommand extends Scenario {

    private static final Duration STEP = Duration.ofSeconds(5);
    private static final int FIRST_STEPS = 2;
    private static final int STEADY_STEPS = 4;

    @Option(names = "--system", split = ",", description = SYSTEMS)
    private List<String> systems = List.of("ours");

    @Option(names = "--seconds", description = "How long the load lasts; its last 20 s count as steady.")
    private int seconds = 100;

    @Override
    final void run() {
        require(seconds >= (FIRST_STEPS + STEADY_STEPS) * STEP.toSeconds(), "--seconds takes 30 and more");
        onEach(systems, system -> spec(system, FULL_LOAD), this::measure);
    }

    /** Runs the load that comes before the full one; a cold start has none. */
    void warmUp(Cluster cluster) {}

    private void measure(String system, Cluster cluster) {
        warmUp(cluster);
        Duration compiledBefore = cluster.compilerTime();
        List<Measurement> steps = new ArrayList<>();
        for (long end = STEP.toSeconds(); end <= seconds; end += STEP.toSeconds()) {
            Measurement step = cluster.load(LoadSpec.writes(PAYLOAD, FULL_LOAD).lasting(STEP));
            note("%s: after %d s: %,.0f/s %s"
                    .formatted(
                            system, end, step.calls().perSecond(), step.calls().failure()));
            steps.add(step);
        }
        List<Double> rates =
                steps.stream().map(step -> step.calls().perSecond()).toList();
        Result steady = phase(system, "last 20 s", steps.subList(steps.size() - STEADY_STEPS, steps.size()));
        print(phase(system, "first 10 s", steps.subList(0, FIRST_STEPS)));
        print(steady);
        print(Result.of("system", system)
                .with("secondsToNinetyPercent", secondsToNinetyPercent(rates, steady.number("opsPerSecond")))
                .with(
                        "compilerSeconds",
                        cluster.compilerTime().minus(compiledBefore).toSeconds())
                .with("opsPerSecondOfEach5s", rates));
    }

    private static Result phase(String system, String name, List<Measurement> steps) {
        List<Calls> calls = steps.stream().map(Measurement::calls).toList();
        long doneCount = calls.stream().mapToLong(Calls::doneCount).sum();
        return Result.of("system", system)
                .with("phase", name)
                .with(
                        "opsPerSecond",
                        doneCount / calls.stream().mapToDouble(Calls::seconds).sum())
                .with(
                        "failedCount",
                        calls.stream().mapToLong(Calls::failedCount).sum())
                .with(steps.stream()
                        .map(Measurement::costs)
                        .reduce(Costs::plus)
                        .orElseThrow()
                        .per(doneCount));
    }

    /** The end of the first step that has 90 % of the steady throughput. */
    static long secondsToNinetyPercent(List<Double> rates, double steady) {
        return (rates.stream().takeWhile(rate -> rate < 0.9 * steady).count() + 1) * STEP.toSeconds();
    }
}
