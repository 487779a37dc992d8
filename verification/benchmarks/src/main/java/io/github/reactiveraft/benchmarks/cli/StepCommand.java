package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "step",
        description = "Warms up with 64 and 1 in flight, then measures the first 10 s with 1,024 and the steady state.")
final class StepCommand extends ColdStartCommand {

    @Mixin
    private WarmUp warmUp = new WarmUp();

    @Override
    void warmUp(Cluster cluster) {
        new Sampler(cluster, this::note).warmUp(List.of(Point.writes(PAYLOAD, 64), Point.writes(PAYLOAD, 1)), warmUp);
    }
}
