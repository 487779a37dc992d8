package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.ClusterSpec;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.system.RowCaller;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "stores", description = "Compares key-value stores with the same rows: puts, and linearizable gets.")
final class StoresCommand extends Comparison {

    private static final List<String> STORES = List.of("tables-rocksdb", "tables-heap", "rheakv", "etcd-rows");
    private static final int BYTES = RowCaller.VALUE_BYTES;
    private static final List<Point> POINTS = List.of(
            Point.writes(BYTES, 64),
            Point.writes(BYTES, FULL_LOAD),
            Point.reads(BYTES, 64),
            Point.reads(BYTES, FULL_LOAD));

    @Option(names = "--systems", split = ",", description = "Which.")
    private List<String> systems = STORES;

    @Option(names = "--rows", description = "How many rows of 1,000 bytes each store holds.")
    private int rowCount = 100_000;

    @Option(names = "--no-snapshots", description = "The tables take no snapshot, like RheaKV in its first hour.")
    private boolean skipsSnapshots;

    @Override
    void run() {
        require(STORES.containsAll(systems), "--systems takes " + STORES);
        note(compare(systems, List.of(POINTS)).text());
    }

    @Override
    Cluster start(String system) {
        ClusterSpec spec = spec(system, FULL_LOAD).withJavaOption("-D" + RowCaller.ROWS + "=" + rowCount);
        Cluster cluster = Cluster.start(skipsSnapshots ? spec.withoutSnapshots() : spec);
        try {
            cluster.fill(LoadSpec.writes(BYTES, FULL_LOAD), rowCount);
            return cluster;
        } catch (IllegalStateException failure) {
            cluster.close();
            throw failure;
        }
    }
}
