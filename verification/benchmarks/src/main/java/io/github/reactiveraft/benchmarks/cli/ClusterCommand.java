package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.results.Report;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "cluster", description = "Measures systems one at a time, and prints samples and medians.")
final class ClusterCommand extends Comparison {

    @Option(names = "--system", split = ",", description = SYSTEMS)
    private List<String> systems = List.of("ours");

    @Option(
            names = "--mode",
            split = ",",
            description = "durable or read (from a client), embedded (in the leader), follower or follower-read.")
    private List<String> modes = List.of(Point.DURABLE);

    @Option(names = "--payload", split = ",", description = "The length of a command, 8 and more.")
    private List<Integer> bytes = List.of(PAYLOAD);

    @Option(names = "--concurrency", split = ",", description = "Calls under way at a time.")
    private List<Integer> concurrencies = List.of(1, 16, 64, 256, FULL_LOAD);

    @Option(names = "--rate", description = "Start so many calls per second, with at most --concurrency under way.")
    private @Nullable Integer rate;

    @Option(names = "--mix", description = "Let the modes share one warm-up and take turns, to compare them.")
    private boolean isMixed;

    @Override
    void run() {
        require(Point.MODES.containsAll(modes), "--mode takes " + Point.MODES + ", but is " + modes);
        require(Collections.min(bytes) >= Long.BYTES, "--payload takes 8 and more");
        List<List<Point>> series = modes.stream().map(this::points).toList();
        Report report = compare(
                systems, isMixed ? List.of(series.stream().flatMap(List::stream).toList()) : series);
        print(List.of(), report.text());
    }

    private List<Point> points(String mode) {
        List<Point> points = new ArrayList<>();
        for (int payload : Point.isRead(mode) ? bytes.subList(0, 1) : bytes) {
            concurrencies.forEach(
                    concurrency -> points.add(new Point(mode, payload, concurrency, rate == null ? 0 : rate)));
        }
        return points;
    }

    @Override
    Cluster start(String system) {
        return Cluster.start(spec(system, Collections.max(concurrencies)));
    }
}
