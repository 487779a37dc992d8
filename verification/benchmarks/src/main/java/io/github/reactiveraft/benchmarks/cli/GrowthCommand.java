package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Client;
import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.ClusterSpec;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.benchmarks.results.Sample;
import io.github.reactiveraft.processes.Pause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "growth", description = "Measures our throughput as the log, the members or something else grows.")
final class GrowthCommand extends Scenario {

    private static final Point USUAL = Point.writes(PAYLOAD, 64);

    @Option(names = "--series", split = ",", description = "What grows; or disturbances, for the latency during each.")
    private List<String> series = List.of("log", "members", "payload", "watchers", "sessions");

    @Option(names = "--entries", description = "The final length of the log in the series 'log'.")
    private long entryCount = 10_000_000;

    @Option(names = "--mib", description = "How large snapshots are in the series 'disturbances'.")
    private int mib = 1024;

    @Option(names = "--seconds", description = "How long each point is measured.")
    private int seconds = 10;

    @Mixin
    private WarmUp warmUp = new WarmUp();

    @Override
    void run() {
        Map<String, Consumer<ClusterSpec>> all = Map.of(
                "log", this::log,
                "members", this::members,
                "payload", this::payload,
                "watchers", this::watchers,
                "sessions", spec -> grow("sessions", spec, List.of(0, 1, 10, 100, 1000), Client::connectAnother),
                "disturbances", this::disturbances);
        require(all.keySet().containsAll(series), "--series takes " + new TreeSet<>(all.keySet()));
        series.forEach(name -> Objects.requireNonNull(all.get(name)).accept(spec("ours", FULL_LOAD)));
    }

    /** The warm-up is the shortest, and sends one command at a time, so that the log is still short afterwards. */
    private void log(ClusterSpec spec) {
        try (Cluster cluster = Cluster.start(spec.withoutSnapshots())) {
            Sampler sampler = new Sampler(cluster, this::note);
            LoadSpec slow = LoadSpec.writes(16, 1).lasting(Duration.ofSeconds(warmUp.leastSeconds));
            for (long entries = cluster.load(slow).calls().doneCount(); entries < entryCount; ) {
                Sample sample = sampler.sampleOnce(Point.writes(16, 256), Duration.ZERO, Duration.ofSeconds(seconds));
                print(Result.of("series", "log").with("size", entries).with(sample.result()));
                long doneCount = (long) sample.figures().number("doneCount");
                check(doneCount > 0, "No command succeeds any more after " + entries + " commands");
                entries += doneCount;
            }
        }
    }

    private void members(ClusterSpec spec) {
        for (int count : List.of(1, 3, 5)) {
            whenWarm(spec.withMembers(count), sampler -> {
                measure("members", count, sampler, USUAL);
                measure("members", count, sampler, Point.writes(PAYLOAD, FULL_LOAD));
            });
        }
    }

    private void payload(ClusterSpec spec) {
        whenWarm(spec, sampler -> {
            for (int bytes : List.of(16, 64, 256, 1024, 4096, 16_384, 65_536)) {
                measure("payload", bytes, sampler, Point.writes(bytes, USUAL.concurrency()));
            }
        });
    }

    private void watchers(ClusterSpec spec) {
        grow("watchers", spec.withJavaOption("-Dbenchmark.changes=true"), List.of(0, 1, 4, 16, 64), Client::watch);
    }

    private void grow(String name, ClusterSpec spec, List<Integer> sizes, Consumer<Client> addOne) {
        whenWarm(spec, sampler -> {
            int count = 0;
            for (int size : sizes) {
                for (; count < size; count++) {
                    addOne.accept(sampler.cluster().client());
                }
                measure(name, size, sampler, USUAL);
            }
        });
    }

    private void whenWarm(ClusterSpec spec, Consumer<Sampler> work) {
        try (Cluster cluster = Cluster.start(spec)) {
            Sampler sampler = new Sampler(cluster, this::note);
            sampler.warmUp(List.of(USUAL), warmUp);
            work.accept(sampler);
        }
    }

    private void measure(String name, int size, Sampler sampler, Point point) {
        Sample sample = sampler.sample(point, Duration.ofSeconds(seconds));
        print(Result.of("series", name).with("size", size).with(sample.result()));
    }

    private void disturbances(ClusterSpec spec) {
        require(memberCount >= 3, "--members takes 3 and more");
        try (Cluster cluster = Cluster.start(spec.withSnapshots(Long.MAX_VALUE, mib))) {
            cluster.client().begin(Disturbances.LOAD);
            warmUp.run("ours", Pause::of, cluster::compilerTime, this::note);
            new Disturbances(cluster, (long) mib << 20, this::print).measureAll(Duration.ofSeconds(3L * seconds));
        }
    }
}
