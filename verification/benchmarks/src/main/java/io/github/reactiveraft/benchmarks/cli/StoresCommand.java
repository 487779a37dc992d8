package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.ClusterSpec;
import io.github.reactiveraft.benchmarks.probe.LoadResult;
import io.github.reactiveraft.benchmarks.results.Report;
import io.github.reactiveraft.benchmarks.results.Sample;
import io.github.reactiveraft.benchmarks.system.RowCaller;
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
        name = "stores",
        sortOptions = false,
        description = "Compares key-value stores with the same rows: puts, and linearizable gets.")
final class StoresCommand implements Callable<Integer> {

    private static final String STORES = "tables-rocksdb,tables-heap,rheakv,etcd-rows";
    private static final int MAX_FAILED_LOADS = 10;
    private static final Point FILL = new Point(Point.DURABLE, RowCaller.VALUE_BYTES, Grid.MOST_IN_FLIGHT, 0);
    private static final List<Point> POINTS = List.of(
            new Point(Point.DURABLE, RowCaller.VALUE_BYTES, 64, 0),
            FILL,
            new Point(Point.READ, RowCaller.VALUE_BYTES, 64, 0),
            new Point(Point.READ, RowCaller.VALUE_BYTES, Grid.MOST_IN_FLIGHT, 0));

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--systems",
            split = ",",
            defaultValue = STORES,
            paramLabel = "NAME",
            description = "The first is compared with the others (default: ${DEFAULT-VALUE}).")
    private List<String> systems = List.of();

    @Option(
            names = "--rows",
            defaultValue = "100000",
            paramLabel = "COUNT",
            description = "How many rows of 1,000 bytes each store holds (default: ${DEFAULT-VALUE}).")
    private int rowCount;

    @Option(
            names = "--no-snapshots",
            description = "The tables take no snapshot, like RheaKV in a run of under an hour.")
    private boolean skipsSnapshots;

    @Mixin
    private MeasuringOptions measuring = new MeasuringOptions();

    @Mixin
    private ClusterOptions clusters = new ClusterOptions();

    @Override
    public Integer call() {
        measuring.check(spec);
        Output.require(spec, rowCount > 0, "--rows takes 1 and more");
        Output.require(spec, List.of(STORES.split(",", -1)).containsAll(systems), "--systems takes " + STORES);
        systems.forEach(system -> SystemOption.available(spec, system));
        Progress progress = new Progress(spec.commandLine().getErr());
        List<Sample> samples = new ArrayList<>();
        try (Alternation all = new Alternation(systems, this::cluster, progress)) {
            all.prepare(cluster -> fill(cluster, progress));
            all.measure(POINTS, measuring, sample -> {
                progress.clear();
                Output.print(spec, sample);
                samples.add(sample);
            });
            Report report = new Report(
                    samples, all.systems().stream().map(Machine::origin).toList());
            progress.note(report.beside(systems.get(0)));
            boolean isMeasured = samples.stream().allMatch(sample -> sample.opsPerSecond() > 0);
            return isMeasured && all.systems().containsAll(systems) ? 0 : Output.FAILED;
        }
    }

    private ClusterSpec cluster(String system) {
        ClusterSpec cluster = clusters.spec(system, true, Grid.MOST_IN_FLIGHT, Duration.ZERO)
                .withJavaOption("-D" + RowCaller.ROWS + "=" + rowCount);
        return skipsSnapshots && system.startsWith("tables-") ? cluster.withoutSnapshots() : cluster;
    }

    private void fill(Cluster cluster, Progress progress) {
        progress.now("Writing " + rowCount + " rows");
        long doneCount = 0;
        int failedLoadCount = 0;
        boolean hasFailed = false;
        while (doneCount < rowCount || hasFailed) {
            LoadResult result = cluster.load(FILL.load(Duration.ZERO, Duration.ofSeconds(3)))
                    .result();
            doneCount += result.doneCount();
            hasFailed = result.failedCount() > 0 || result.doneCount() == 0;
            if (hasFailed && ++failedLoadCount > MAX_FAILED_LOADS) {
                throw new IllegalStateException("The rows cannot be written: " + result.failure());
            }
        }
    }
}
