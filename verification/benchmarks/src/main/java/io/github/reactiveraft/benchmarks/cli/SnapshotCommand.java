package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Systems;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.processes.LinuxMetrics;
import io.github.reactiveraft.processes.Pause;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "snapshot", description = "Measures how soon a restarted follower catches up that needs a snapshot.")
final class SnapshotCommand extends Scenario {

    private static final LoadSpec LOAD = LoadSpec.writes(16, 64);
    private static final long SNAPSHOT_ENTRIES = 20_000;

    /** The number of snapshots before the follower starts, because logs may reach back to the last but one. */
    private static final int SNAPSHOT_COUNT = 4;

    /** Time to write the last snapshot and delete the log before it. */
    private static final Duration REST = Duration.ofSeconds(5);

    @Option(names = "--system", split = ",", description = "ours, ours-tls or release-NAME.")
    private List<String> systems = List.of("ours");

    @Option(names = "--mib", description = "How large the state is.")
    private int mib = 256;

    @Override
    void run() {
        require(systems.stream().allMatch(Systems::isOwn), "--system takes no rival here");
        require(memberCount >= 3, "--members takes 3 and more");
        onEach(systems, system -> spec(system, LOAD.inFlight()).withSnapshots(SNAPSHOT_ENTRIES, mib), this::measure);
    }

    private void measure(String system, Cluster cluster) {
        int follower = cluster.leader() == 0 ? 1 : 0;
        cluster.kill(follower);
        cluster.fill(LOAD, SNAPSHOT_COUNT * SNAPSHOT_ENTRIES);
        Pause.of(REST);

        long wanted = cluster.applied(cluster.leader());
        long bytesBefore = LinuxMetrics.loopbackBytes();
        long begunAt = System.nanoTime();
        cluster.restart(follower);
        cluster.await("the follower to catch up", () -> cluster.applied(follower) >= wanted);
        double millis = millisSince(begunAt);
        check(LinuxMetrics.loopbackBytes() - bytesBefore >= (long) mib << 20, "The follower got no snapshot");
        print(Result.of("system", system)
                .with("mib", mib)
                .with("caughtUpMillis", millis)
                .with("peakMemoryMib", cluster.peakMemoryMib()));
    }
}
