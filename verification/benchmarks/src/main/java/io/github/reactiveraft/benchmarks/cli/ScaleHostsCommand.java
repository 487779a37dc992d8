package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Groups;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.processes.Pause;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "scale-hosts",
        description = "Goes from three hosts to five and back under load, and checks commands, sums and evenness.")
final class ScaleHostsCommand extends HostScenario {

    private static final LoadSpec LOAD = LoadSpec.writes(PAYLOAD, FULL_LOAD).withRate(500);

    @Option(names = "--shards", description = "How many.")
    private int shardCount = 64;

    @Override
    void run() {
        requireHosts(List.of("ours"), List.of(shardCount));
        onHosts(List.of("ours"), LOAD.inFlight(), (system, hosted) -> {
            hosted.cluster().client().select(hosted.growTo(shardCount));
            hosted.balance();
            hosted.cluster().startMembers(2);
            change(hosted, hosted::addNewHosts);
            change(hosted, hosted::removeNewHosts);
        });
    }

    private void change(Groups hosted, Runnable change) {
        hosted.cluster().client().begin(LOAD);
        Pause.of(settle());
        long begunAt = System.nanoTime();
        change.run();
        double millis = millisSince(begunAt);
        Pause.of(settle());
        Result load = hosted.cluster().client().end();

        hosted.awaitLeaders();
        List<Integer> replicas = hosted.replicaCounts();
        List<Integer> leaders = hosted.ledGroups().stream().map(List::size).toList();
        print(Result.of("hosts", replicas.size())
                .with("millis", millis)
                .with("replicas", replicas)
                .with("leaders", leaders)
                .with(load));
        if (!isEven(replicas, shardCount * Groups.HOST_COUNT) || !isEven(leaders, shardCount)) {
            fail("The replicas or the leaders are not spread evenly");
        }
        if (load.number("failedCount") > 0 || load.number("wrongSumCount") > 0) {
            fail("Commands have failed, or a sum is wrong");
        }
    }

    private static boolean isEven(List<Integer> counts, int total) {
        return Collections.max(counts) - Collections.min(counts) <= 1
                && counts.stream().mapToInt(Integer::intValue).sum() == total;
    }
}
