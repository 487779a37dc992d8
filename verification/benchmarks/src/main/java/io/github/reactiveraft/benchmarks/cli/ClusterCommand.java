package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "cluster", description = "Measures one system, or several in turns, and prints each sample.")
final class ClusterCommand extends Comparison {

    @Option(names = "--system", split = ",", description = SYSTEMS)
    private List<String> systems = List.of("ours");

    @Option(names = "--mode", split = ",", description = "durable, read, or embedded: commands within our leader.")
    private List<String> modes = List.of(Point.DURABLE);

    @Option(names = "--payload", split = ",", description = "The length of a command, 8 and more.")
    private List<Integer> bytes = List.of(PAYLOAD);

    @Option(names = "--concurrency", split = ",", description = "Calls under way at a time.")
    private List<Integer> concurrencies = List.of(1, 16, 64, 256, FULL_LOAD);

    @Override
    void run() {
        require(Point.MODES.containsAll(modes), "--mode takes " + Point.MODES + ", but is " + modes);
        require(Collections.min(bytes) >= Long.BYTES, "--payload takes 8 and more");
        compare(systems, modes.stream().map(this::points).toList());
    }

    private List<Point> points(String mode) {
        List<Point> points = new ArrayList<>();
        for (int payload : mode.equals(Point.READ) ? bytes.subList(0, 1) : bytes) {
            concurrencies.forEach(concurrency -> points.add(new Point(mode, payload, concurrency)));
        }
        return points;
    }

    @Override
    Cluster start(String system) {
        return Cluster.start(spec(system, Collections.max(concurrencies)));
    }
}
