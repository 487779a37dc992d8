package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.probe.LoadResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "cold-start",
        sortOptions = false,
        description = "Puts new processes under full load at once, and measures how soon they reach their full speed.")
final class ColdStartCommand implements Callable<Integer> {

    private static final Duration STEP = Duration.ofSeconds(5);
    private static final int STEADY_STEPS = 4;
    private static final double SHARE = 0.9;
    private static final Point LOAD = new Point(Point.DURABLE, 256, Grid.MOST_IN_FLIGHT, 0);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--system",
            split = ",",
            defaultValue = "ours",
            paramLabel = "NAME",
            description = SystemOption.CHOICES)
    private List<String> systems = List.of();

    @Option(
            names = "--seconds",
            defaultValue = "100",
            paramLabel = "COUNT",
            description = "How long the load lasts; its last 20 s count as steady (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    /**
     * How one cluster has warmed up under commands of 256 bytes, with 1,024 in flight.
     *
     * @param steadyOpsPerSecond the mean of the last 20 s
     * @param secondsToNinetyPercent the end of the first step that has 90 % of that
     * @param compilerSeconds the processor time of the JIT compilers in all processes, during the load
     * @param opsPerSecond of each step of 5 s
     */
    record ColdStart(
            String system,
            long steadyOpsPerSecond,
            long secondsToNinetyPercent,
            long compilerSeconds,
            List<Long> opsPerSecond) {

        static ColdStart of(String system, List<Long> steps, Duration compiling) {
            long steady = steps.subList(steps.size() - STEADY_STEPS, steps.size()).stream()
                            .mapToLong(Long::longValue)
                            .sum()
                    / STEADY_STEPS;
            long slowCount =
                    steps.stream().takeWhile(ops -> ops < SHARE * steady).count();
            return new ColdStart(system, steady, (slowCount + 1) * STEP.toSeconds(), compiling.toSeconds(), steps);
        }
    }

    @Override
    public Integer call() {
        Output.require(spec, seconds >= STEADY_STEPS * STEP.toSeconds(), "--seconds takes 20 and more");
        systems.forEach(system -> SystemOption.available(spec, system));
        Progress progress = new Progress(spec.commandLine().getErr());
        for (String system : systems) {
            ColdStart result = measure(system, progress);
            progress.clear();
            Output.print(spec, result);
        }
        return 0;
    }

    private ColdStart measure(String system, Progress progress) {
        progress.now(system + ": starting");
        List<Long> steps = new ArrayList<>();
        try (Cluster started = Cluster.start(cluster.spec(system, true, LOAD.concurrency(), Duration.ZERO))) {
            Duration compiledBefore = started.compilerTime();
            for (long end = STEP.toSeconds(); end <= seconds; end += STEP.toSeconds()) {
                LoadResult step = started.load(LOAD.load(Duration.ZERO, STEP)).result();
                if (step.failedCount() > 0) {
                    progress.note(
                            system + ": " + step.failedCount() + " calls failed, the first one with " + step.failure());
                }
                long ops = step.doneCount() * Duration.ofSeconds(1).toNanos() / Math.max(1, step.nanos());
                progress.now("%s: after %d s: %,d/s".formatted(system, end, ops));
                steps.add(ops);
            }
            return ColdStart.of(system, steps, started.compilerTime().minus(compiledBefore));
        }
    }
}
