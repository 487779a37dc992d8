package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.ClusterSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "growth",
        sortOptions = false,
        description = "Measures how our throughput changes as the log, the members or something else grows.")
final class GrowthCommand implements Callable<Integer> {

    private static final String DISTURBANCES = "disturbances";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--series",
            split = ",",
            defaultValue = "log,members,payload,watchers,sessions",
            paramLabel = "NAME",
            description = "What grows (default: ${DEFAULT-VALUE}); or disturbances, for the latency during each.")
    private List<String> series = List.of();

    @Option(
            names = "--entries",
            defaultValue = "10000000",
            paramLabel = "COUNT",
            description = "The final length of the log in the series 'log' (default: ${DEFAULT-VALUE}).")
    private long entries;

    @Option(
            names = "--disturbances",
            split = ",",
            defaultValue = Disturbances.ALL,
            paramLabel = "NAME",
            description = "Which (default: ${DEFAULT-VALUE}). Calm and metrics take three times --seconds.")
    private List<String> disturbances = List.of();

    @Option(
            names = "--mib",
            defaultValue = "1024",
            paramLabel = "COUNT",
            description = "How large snapshots are in the series 'disturbances' (default: ${DEFAULT-VALUE}).")
    private int mib;

    @Option(
            names = "--rate",
            defaultValue = "5000",
            paramLabel = "COUNT",
            description = "Commands in a second in the series 'disturbances' (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(
            names = "--seconds",
            defaultValue = "4",
            paramLabel = "COUNT",
            description = "How long each point is measured (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Mixin
    private WarmUpOptions warming = new WarmUpOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Override
    public Integer call() throws IOException {
        Output.require(spec, seconds > 0 && entries > 0, "--seconds and --entries take 1 and more");
        warming.check(spec);
        Output.require(
                spec,
                series.stream().allMatch(name -> name.equals(DISTURBANCES) || GrowthSeries.NAMES.contains(name)),
                "--series takes " + GrowthSeries.NAMES + " and " + DISTURBANCES);
        Progress progress = new Progress(spec.commandLine().getErr());
        if (series.contains(DISTURBANCES)) {
            disturb(progress);
        }
        for (String name : series.stream().filter(GrowthSeries.NAMES::contains).toList()) {

            new GrowthSeries(
                            cluster.spec("ours", true, Grid.MOST_IN_FLIGHT, Duration.ZERO),
                            warming.warmUp(),
                            Duration.ofSeconds(seconds),
                            progress,
                            point -> {
                                progress.clear();
                                Output.print(spec, point);
                            })
                    .measure(name, entries);
        }
        return 0;
    }

    private void disturb(Progress progress) throws IOException {
        List<String> plain = new ArrayList<>(List.of(Disturbances.ALL.split(",")));
        Output.require(spec, plain.containsAll(disturbances), "--disturbances takes " + plain);
        plain.retainAll(disturbances);
        boolean hasTls = plain.remove(Disturbances.CERTIFICATE);
        ClusterSpec secured = disturbed("ours-tls");
        Output.require(
                spec,
                mib > 0 && rate >= 500 && secured.memberCount() >= 3,
                "--mib takes 1 and more, --rate 500 and more, --members 3 and more");
        Output.require(
                spec,
                !hasTls || Certificates.directory(secured).isPresent(),
                "Make the certificates of docs/operate/security.md with cluster=tally in DIR,"
                        + " and later ones for the members in DIR/renewed;"
                        + " then add --java-option=-Dbenchmark.tls=DIR. Or leave certificate out of --disturbances");

        if (!plain.isEmpty()) {
            try (Cluster running = Cluster.start(disturbed("ours"))) {
                Disturbances warm = calm("calm", running, progress);
                plain.forEach(name -> warm.measure(name, mib));
            }
        }
        if (hasTls) {
            try (Certificates certificates = new Certificates(secured);
                    Cluster running = Cluster.start(certificates.spec())) {
                calm("calm-tls", running, progress).certificate(certificates);
            }
        }
    }

    private ClusterSpec disturbed(String system) {
        return cluster.spec(system, true, Grid.MOST_IN_FLIGHT, Duration.ZERO).withSnapshots(Long.MAX_VALUE, mib);
    }

    private Disturbances calm(String name, Cluster running, Progress progress) {
        Disturbances measured = new Disturbances(running, Duration.ofSeconds(3L * seconds), progress, result -> {
            progress.clear();
            Output.print(spec, result);
        });
        measured.calm(name, rate, warming.warmUp());
        return measured;
    }
}
