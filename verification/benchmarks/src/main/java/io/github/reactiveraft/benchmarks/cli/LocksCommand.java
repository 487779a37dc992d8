package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.ClassPaths;
import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Cluster.MeasuredLocks;
import io.github.reactiveraft.benchmarks.probe.LockLoad;
import io.github.reactiveraft.benchmarks.results.LockSample;
import io.github.reactiveraft.benchmarks.results.Statistics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "locks",
        sortOptions = false,
        description = {
            "Takes locks and gives them back. Each client has its own session and connections. Fails if two hold the same lock.",
            "uncontended: each lock has another name, and is given back at once.",
            "contended: all clients, in groups that share a name; each holds for 1 ms.",
            "single: one such group takes a tenth of the locks; the other clients are idle."
        })
final class LocksCommand implements Callable<Integer> {

    /** Without a time to hold, a second holder would hardly be seen. */
    private static final Duration HOLD = Duration.ofMillis(1);

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--system",
            split = ",",
            defaultValue = "recipes,zookeeper",
            paramLabel = "NAME",
            description =
                    "Measured one after the other; the first is compared with the rest (default: ${DEFAULT-VALUE}).")
    private List<String> systems = List.of();

    @Option(
            names = "--clients",
            defaultValue = "1000",
            paramLabel = "COUNT",
            description = "How many (default: ${DEFAULT-VALUE}).")
    private int clientCount;

    @Option(
            names = "--locks",
            defaultValue = "10000",
            paramLabel = "COUNT",
            description = "Locks taken in one round of a load (default: ${DEFAULT-VALUE}).")
    private int lockCount;

    @Option(
            names = "--contenders",
            defaultValue = "10",
            paramLabel = "COUNT",
            description = "Clients that share a name (default: ${DEFAULT-VALUE}).")
    private int contenderCount;

    @Option(
            names = "--warmup",
            defaultValue = "60",
            paramLabel = "SECONDS",
            description = "Rounds that begin within this time do not count (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--repeat",
            defaultValue = "3",
            paramLabel = "COUNT",
            description = "Rounds that count; medians are reported (default: ${DEFAULT-VALUE}).")
    private int roundCount;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Override
    public Integer call() {
        for (String system : systems) {
            Output.require(
                    spec,
                    Set.of("recipes", "zookeeper").contains(system),
                    "--system takes recipes and zookeeper, not " + system);
            Output.require(spec, ClassPaths.isThere(system), SystemOption.missing(system) + "; build with -Privals");
        }
        Output.require(
                spec,
                contenderCount >= 2 && clientCount >= contenderCount && lockCount >= clientCount,
                "--contenders takes 2 and more, --clients at least as many, and --locks at least as many as --clients");
        Output.require(spec, roundCount > 0 && warmUp >= 0, "--repeat takes 1 and more, --warmup takes 0 and more");
        Map<String, LockSample> first = new HashMap<>();
        List<LockSample.Ratio> ratios = new ArrayList<>();
        for (String system : systems) {
            for (LockSample sample : measure(system)) {
                Output.print(spec, sample);
                if (sample.foreignCpu() > Survey.MAX_FOREIGN_CPU) {
                    spec.commandLine()
                            .getErr()
                            .println(system + ", " + sample.load() + ": other processes disturbed it; measure again");
                }
                LockSample compared = first.putIfAbsent(sample.load(), sample);
                if (compared != null) {
                    ratios.add(compared.over(sample));
                }
            }
        }
        ratios.forEach(ratio -> Output.print(spec, ratio));
        return 0;
    }

    private List<LockSample> measure(String system) {
        List<Series> all = List.of(
                new Series("uncontended", new LockLoad(clientCount, lockCount, lockCount, Duration.ZERO)),
                new Series("contended", new LockLoad(clientCount, clientCount / contenderCount, lockCount, HOLD)),
                new Series("single", new LockLoad(contenderCount, 1, Math.max(contenderCount, lockCount / 10), HOLD)));
        Progress progress = new Progress(spec.commandLine().getErr());
        progress.now(system + ": connecting " + clientCount + " clients");
        try (Cluster cluster = Cluster.startForLocks(options.spec(system, true, clientCount, Duration.ZERO))) {
            progress.now(system + ": warming up");
            long begunAt = System.nanoTime();
            while (System.nanoTime() - begunAt < TimeUnit.SECONDS.toNanos(warmUp)) {
                all.forEach(series -> cluster.locks(series.load, TIMEOUT));
            }
            for (int round = 1; round <= roundCount; round++) {
                for (Series series : all) {
                    progress.now("%s: round %d of %d, %s".formatted(system, round, roundCount, series.name));
                    series.rounds.add(cluster.locks(series.load, TIMEOUT));
                }
            }
        } finally {
            progress.clear();
        }
        return all.stream().map(series -> series.sample(system)).toList();
    }

    /** The rounds of one load. */
    private static final class Series {

        private final String name;
        private final LockLoad load;
        private final List<MeasuredLocks> rounds = new ArrayList<>();

        Series(String name, LockLoad load) {
            this.name = name;
            this.load = load;
        }

        LockSample sample(String system) {
            return new LockSample(
                    Machine.origin(system),
                    name,
                    load.clients(),
                    load.names(),
                    load.locks(),
                    median(this::perSecond),
                    rounds.stream().map(round -> Math.round(perSecond(round))).toList(),
                    handOverMillis("p50"),
                    handOverMillis("p99"),
                    median(round -> round.cost().serverNanos() / 1e3 / load.locks()),
                    median(round -> round.cost().clientNanos() / 1e3 / load.locks()),
                    median(round -> round.cost().foreignShare()));
        }

        private double perSecond(MeasuredLocks round) {
            return load.locks() * 1e9 / round.result().number("nanos");
        }

        private @Nullable Double handOverMillis(String percentile) {
            boolean hasWaiters =
                    rounds.stream().allMatch(round -> round.result().number("handovers") > 0);
            return hasWaiters ? median(round -> round.result().number(percentile) / 1e6) : null;
        }

        private double median(ToDoubleFunction<MeasuredLocks> figure) {
            return Statistics.rounded(
                    Statistics.median(rounds.stream().mapToDouble(figure).toArray()));
        }
    }
}
