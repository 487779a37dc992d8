package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Calls;
import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.ClusterSpec;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.benchmarks.system.Operation;
import io.github.reactiveraft.benchmarks.system.RowCaller;
import io.github.reactiveraft.processes.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "rows",
        description = {
            "Fills a table of a service with rows of about 100 bytes, and measures its heap, snapshots and restore.",
            "A million rows need --heap 1g, and nearly fill the default quota."
        })
final class RowsCommand extends Scenario {

    private static final LoadSpec LOAD = LoadSpec.writes(Long.BYTES, 256);
    private static final long RATE_DURING_SNAPSHOTS = 2_000;
    private static final int SNAPSHOT_COUNT = 3;
    private static final Duration REST = Duration.ofSeconds(2);

    @Option(names = "--rows", split = ",", description = "How many; each number gets a new cluster.")
    private List<Integer> rowCounts = List.of(100_000, 1_000_000);

    @Override
    void run() {
        for (int rowCount : rowCounts) {
            ClusterSpec spec = spec("service", LOAD.inFlight()).withoutSnapshots();
            try (Cluster cluster = Cluster.start(spec.withJavaOption("-D" + RowCaller.ROWS + "=" + rowCount))) {
                Result result = Result.of("rows", rowCount).with("emptyHeapMb", cluster.heapBytes(0) / 1e6);
                check(cluster.fill(LOAD, rowCount).stream().noneMatch(Calls::hasFailures), "Some rows are missing");
                print(result.with(snapshots(cluster)).with(restore(cluster)));
            }
        }
    }

    private static Result snapshots(Cluster cluster) {
        cluster.client().begin(LOAD.withRate(RATE_DURING_SNAPSHOTS));
        Pause.of(REST);
        Calls calm = during(cluster, () -> Pause.of(REST));
        int leader = cluster.leader();
        List<Calls> snapshots = new ArrayList<>();
        for (int i = 0; i < SNAPSHOT_COUNT; i++) {
            snapshots.add(during(cluster, () -> cluster.operate(leader, Operation.SNAPSHOT)));
            Pause.of(REST);
        }
        return Result.of("calmMaxMillis", calm.millis("max"))
                .with("snapshotSeconds", snapshots.stream().map(Calls::seconds).toList())
                .with(
                        "snapshotMaxMillis",
                        snapshots.stream().map(calls -> calls.millis("max")).toList());
    }

    private static Calls during(Cluster cluster, Runnable action) {
        Calls calls = cluster.client().during(action);
        check(calls.doneCount() > 0 && !calls.hasFailures(), "Commands have failed, or none was done");
        return calls;
    }

    private Result restore(Cluster cluster) {
        int follower = (cluster.leader() + 1) % memberCount;
        Result result = Result.of("runningHeapMb", cluster.heapBytes(follower) / 1e6);
        cluster.client().kill();
        long index = cluster.operate(follower, Operation.SNAPSHOT);
        cluster.kill(follower);
        long begunAt = System.nanoTime();
        cluster.restart(follower);
        cluster.await("the restore", () -> cluster.applied(follower) >= index);
        result.with("restartMillis", millisSince(begunAt));
        return result.with("restoredHeapMb", cluster.heapBytes(follower) / 1e6);
    }
}
