package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Calls;
import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Systems;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.Result;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "restart",
        description = {
            "Fills logs, without snapshots, kills a follower and starts it again, then all members.",
            "The times include the start of the virtual machines: measure that with --entries 1."
        })
final class RestartCommand extends Scenario {

    @Option(names = "--system", split = ",", description = "ours, ours-tls or release-NAME.")
    private List<String> systems = List.of("ours");

    @Option(names = "--entries", description = "At least how many commands of 16 bytes.")
    private long entryCount = 1_000_000;

    @Override
    void run() {
        require(systems.stream().allMatch(Systems::isOwn), "--system takes no rival here");
        onEach(systems, system -> spec(system, FULL_LOAD).withoutSnapshots(), this::measure);
    }

    private void measure(String system, Cluster cluster) {
        List<Calls> filling = cluster.fill(LoadSpec.writes(16, FULL_LOAD), entryCount);
        print(Result.of("system", system)
                .with("entries", filling.stream().mapToLong(Calls::doneCount).sum())
                .with("oneReadyMillis", restart(cluster, (cluster.leader() + 1) % memberCount))
                .with(restartAll(cluster)));
    }

    private Result restartAll(Cluster cluster) {
        double readyMillis = restart(cluster, IntStream.range(0, memberCount).toArray());
        long readyAt = System.nanoTime();
        return Result.of("allReadyMillis", readyMillis)
                .with("firstWriteMillis", readyMillis + (cluster.client().awaitFirst() - readyAt) / 1e6);
    }

    /** Returns the milliseconds from their start until all of these members listen. */
    private static double restart(Cluster cluster, int... members) {
        IntStream.of(members).forEach(cluster::kill);
        long begunAt = System.nanoTime();
        cluster.restart(members);
        return millisSince(begunAt);
    }
}
