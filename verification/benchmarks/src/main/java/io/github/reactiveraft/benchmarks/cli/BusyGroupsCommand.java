package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Calls;
import io.github.reactiveraft.benchmarks.cluster.Client;
import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Groups;
import io.github.reactiveraft.benchmarks.cluster.Measurement;
import io.github.reactiveraft.benchmarks.cluster.Systems;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.GroupsPlot;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.processes.SystemCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "busy-groups",
        description = "Spreads the same load over more and more groups; then measures a quiet group beside a flood.",
        footer = "Syncs, requests, processor time and bytes are those of one command.")
final class BusyGroupsCommand extends HostScenario {

    private static final LoadSpec QUIET = LoadSpec.writes(PAYLOAD, 64).withRate(200);
    private static final Duration COUNTING_TIME = Duration.ofSeconds(3);

    @Option(names = "--system", split = ",", description = "Which, one after the other.")
    private List<String> systems = HOSTS;

    @Option(names = "--groups", split = ",", description = "The numbers of busy groups.")
    private List<Integer> steps = List.of(1, 4, 16, 64, 256);

    @Option(names = "--concurrency", split = ",", description = "Commands in flight, in all groups together.")
    private List<Integer> concurrencies = List.of(256);

    @Option(names = "--flood", description = "Commands in flight in the flooding group of ours; 0 for none.")
    private int flood = FULL_LOAD;

    @Option(names = "--plot", description = "An SVG file that gets the throughputs at the first concurrency.")
    private Path plot = Path.of("verification/benchmarks/target/busy-groups.svg");

    @Option(names = "--seconds", description = "How long each point is measured.")
    private int seconds = 10;

    @Option(names = "--repeat", description = "How often each point is measured.")
    private int sampleCount = 3;

    @Mixin
    private WarmUp warmUp = new WarmUp();

    private final GroupsPlot points = new GroupsPlot();

    @Override
    void run() throws IOException {
        requireHosts(systems, steps);
        require(
                flood == 0 || Collections.max(steps) > Groups.HOST_COUNT,
                "The flood needs a host that leads two groups: end --groups with 4 or more, or pass --flood 0");
        Files.createDirectories(Objects.requireNonNull(plot.toAbsolutePath().getParent()));
        onHosts(systems, Collections.max(concurrencies), this::measure);
        if (!points.isEmpty()) {
            Files.writeString(plot, points.svg());
            note("Written: " + plot);
        }
    }

    private void measure(String system, Groups hosted) {
        for (int groups : steps) {
            prepare(system, hosted, groups);
            loads().forEach(load -> measure(system, hosted.cluster(), groups, load));
        }
        if (flood > 0 && Systems.isOwn(system)) {
            print(Result.of("system", system).with(isolation(hosted)));
        }
    }

    private List<LoadSpec> loads() {
        return concurrencies.stream()
                .map(inFlight -> LoadSpec.writes(PAYLOAD, inFlight))
                .toList();
    }

    /** More groups mean smaller batches, whose code is not compiled yet, so each number gets a warm-up. */
    private void prepare(String system, Groups hosted, int groups) {
        Cluster cluster = hosted.cluster();
        cluster.client().select(hosted.growTo(groups));
        hosted.balance();
        warmUp.run(
                system,
                time -> loads().forEach(load -> cluster.load(load.lasting(time.dividedBy(concurrencies.size())))),
                cluster::compilerTime,
                this::note);
    }

    private void measure(String system, Cluster cluster, int groups, LoadSpec load) {
        SampleSeries series = series(cluster, cluster.client(), load);
        print(Result.of("system", system)
                .with("groups", groups)
                .with("inFlight", load.inFlight())
                .with(series.figures())
                .with(counts(cluster, load)));
        if (load.inFlight() == concurrencies.get(0) && !Double.isNaN(series.perSecond())) {
            points.put(system, groups, Math.round(series.perSecond()));
        }
    }

    /** The syncs and requests for a command. They get a load of their own, so that perf does not slow the samples. */
    private Result counts(Cluster cluster, LoadSpec point) {
        LoadSpec load = point.lasting(COUNTING_TIME);
        double fromHosts = cluster.total("hosts");
        double fromClients = cluster.total("clients");
        List<Calls> counted = new ArrayList<>();
        OptionalLong syncs = SystemCalls.SYNCS.during(
                cluster.servers(), () -> counted.add(cluster.load(load).calls()));
        Calls calls = counted.isEmpty() ? cluster.load(load).calls() : counted.get(0);
        // The calls in flight at the end are completed after the measured time.
        long count = calls.doneCount() + load.inFlight();
        return Result.of("syncs", syncs.isEmpty() ? Double.NaN : (double) syncs.getAsLong() / count)
                .with("hostRequests", (cluster.total("hosts") - fromHosts) / count)
                .with("clientRequests", (cluster.total("clients") - fromClients) / count);
    }

    /** The two groups have the same leader, but each has a client process of its own. */
    private Result isolation(Groups hosted) {
        Cluster cluster = hosted.cluster();
        Client flooding = cluster.client();
        Client quiet = cluster.startClient();
        hosted.balance();
        hosted.pauseBalancing();
        List<String> neighbours = Collections.max(hosted.ledGroups(), Comparator.comparingInt(List::size));
        quiet.select(neighbours.subList(0, 1));
        flooding.select(neighbours.subList(1, 2));

        // Otherwise the JIT compilers would decide both figures.
        flooding.begin(LoadSpec.writes(PAYLOAD, flood));
        cluster.load(quiet, QUIET.withRate(0).lasting(settle()));
        cluster.load(quiet, LoadSpec.writes(PAYLOAD, 1).lasting(settle()));
        flooding.end();
        flooding.select(neighbours.subList(1, 2));

        Result alone = series(cluster, quiet, QUIET).figures();
        flooding.begin(LoadSpec.writes(PAYLOAD, flood));
        Result beside = series(cluster, quiet, QUIET).figures();
        Result flooded = flooding.end();
        check(flooded.number("wrongSumCount") == 0, "The sum of the flooded group is wrong: " + flooded.json());
        return Result.of("quietAlone", alone).with("quietBesideFlood", beside).with("flood", flooded);
    }

    private SampleSeries series(Cluster cluster, Client client, LoadSpec load) {
        return SampleSeries.take(sampleCount, () -> {
            Measurement sample = cluster.load(client, load.after(settle()).lasting(Duration.ofSeconds(seconds)));
            String remark = sample.costs().isDisturbed() ? "; the machine had other work" : "";
            note("%s, %d in flight: %,.0f/s%s"
                    .formatted(
                            cluster.spec().system(),
                            load.inFlight(),
                            sample.calls().perSecond(),
                            remark));
            return sample;
        });
    }
}
