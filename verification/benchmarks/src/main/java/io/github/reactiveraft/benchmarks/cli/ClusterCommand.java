package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.results.Sample;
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
        name = "cluster",
        sortOptions = false,
        description = "Measures one system, or several in turns, and prints what it measured at each point.")
final class ClusterCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--mode",
            split = ",",
            defaultValue = "durable",
            paramLabel = "MODE",
            description = "durable, memory, read, follower-read or embedded (default: ${DEFAULT-VALUE}).")
    private List<String> modes = List.of();

    @Option(
            names = "--payload",
            split = ",",
            defaultValue = "256",
            paramLabel = "BYTES",
            description = "The length of a command, 8 and more (default: ${DEFAULT-VALUE}).")
    private List<Integer> payloads = List.of();

    @Option(
            names = "--concurrency",
            split = ",",
            defaultValue = "1,16,64,256,1024",
            paramLabel = "COUNT",
            description = "Calls under way at a time (default: ${DEFAULT-VALUE}).")
    private List<Integer> concurrencies = List.of();

    @Option(
            names = "--open-loop",
            paramLabel = "RATE",
            description =
                    "Start this many calls per second, and measure each from when it was due. --concurrency is then"
                            + " the largest number under way.")
    private long rate;

    @Option(
            names = "--system",
            split = ",",
            defaultValue = "ours",
            paramLabel = "NAME",
            description = SystemOption.CHOICES)
    private List<String> systems = List.of();

    @Mixin
    private MeasuringOptions measuring = new MeasuringOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Override
    public Integer call() {
        measuring.check(spec);
        systems.forEach(system -> SystemOption.available(spec, system));
        require(rate >= 0, "--open-loop takes 1 and more");
        require(Point.MODES.containsAll(modes), "--mode takes " + Point.MODES + ", but is " + modes);
        require(payloads.stream().allMatch(payload -> payload >= Long.BYTES), "--payload takes 8 and more");
        require(concurrencies.stream().allMatch(count -> count > 0), "--concurrency takes 1 and more");
        Progress progress = new Progress(spec.commandLine().getErr());
        List<String> durable =
                modes.stream().filter(mode -> !mode.equals(Point.MEMORY)).toList();
        boolean isDurableDone = measure(true, durable, progress);
        boolean isMemoryDone =
                measure(false, modes.stream().filter(Point.MEMORY::equals).toList(), progress);
        progress.clear();
        return isDurableDone && isMemoryDone ? 0 : Output.FAILED;
    }

    /**
     * Measures modes that can share a cluster; returns false if a system failed, or no call succeeded at some point.
     */
    private boolean measure(boolean isDurable, List<String> measuredModes, Progress progress) {
        if (measuredModes.isEmpty()) {
            return true;
        }
        List<Sample> samples = new ArrayList<>();
        int inFlight = concurrencies.stream().mapToInt(Integer::intValue).max().orElse(1);
        try (Alternation all = new Alternation(
                systems, system -> cluster.spec(system, isDurable, inFlight, Duration.ZERO), progress)) {
            for (String mode : measuredModes) {
                all.measure(points(mode), measuring, sample -> {
                    progress.clear();
                    Output.print(spec, sample);
                    samples.add(sample);
                });
            }
            return all.systems().containsAll(systems) && samples.stream().allMatch(sample -> sample.opsPerSecond() > 0);
        }
    }

    private List<Point> points(String mode) {
        List<Point> points = new ArrayList<>();
        for (int payload : Point.isRead(mode) ? List.of(payloads.get(0)) : payloads) {
            for (int concurrency : concurrencies) {
                points.add(new Point(mode, payload, concurrency, rate));
            }
        }
        return points;
    }

    private void require(boolean isRight, String message) {
        Output.require(spec, isRight, message);
    }
}
