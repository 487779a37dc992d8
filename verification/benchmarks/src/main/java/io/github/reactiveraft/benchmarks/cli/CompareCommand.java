package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.ClassPaths;
import io.github.reactiveraft.benchmarks.results.JsonLines;
import io.github.reactiveraft.benchmarks.results.Origin;
import io.github.reactiveraft.benchmarks.results.Report;
import io.github.reactiveraft.benchmarks.results.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "compare",
        sortOptions = false,
        description = {
            "Measures the systems in turns, and writes docs/reference/benchmarks.md .",
            "Keeps all samples: a system that was measured completely is not measured again."
        })
final class CompareCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--systems",
            split = ",",
            defaultValue = "ours,limit,aeron,aeron-one-thread,ratis,jraft,jgroups,etcd",
            paramLabel = "NAME",
            description = "Which (default: ${DEFAULT-VALUE}; there are also ours-metrics, ours-tls,"
                    + " limit-batched and jgroups-pipe); those that were not built are left out.")
    private List<String> systems = List.of();

    @Option(
            names = "--release",
            paramLabel = "NAME=JAR",
            description = "The benchmarks.jar of an earlier release; adds the system release-NAME. May be repeated."
                    + " A copy stays beside this jar, for the other commands too.")
    private Map<String, Path> releases = new LinkedHashMap<>();

    @Option(
            names = "--key",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Measure only the few most telling points (the default).")
    private boolean isKeyOnly;

    @Option(
            names = "--state",
            defaultValue = "verification/benchmarks/target/compare",
            paramLabel = "DIR",
            description = "Where samples are kept (default: ${DEFAULT-VALUE}).")
    private Path state = Path.of("");

    @Option(names = "--report-only", description = "Measure nothing; only write the report.")
    private boolean isReportOnly;

    @Option(
            names = "--page",
            defaultValue = "docs/reference/benchmarks.md",
            paramLabel = "FILE",
            description = "The page that gets the results (default: ${DEFAULT-VALUE}).")
    private Path page = Path.of("");

    @Mixin
    private MeasuringOptions measuring = new MeasuringOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Override
    public Integer call() throws IOException {
        measuring.check(spec);
        Progress progress = new Progress(spec.commandLine().getErr());
        Files.createDirectories(state);
        for (Map.Entry<String, Path> release : releases.entrySet()) {
            addRelease(release.getKey(), release.getValue());
        }
        boolean isAllMeasured = isReportOnly || compare(progress);
        return report(progress) && isAllMeasured ? 0 : Output.FAILED;
    }

    private void addRelease(String name, Path jar) throws IOException {
        Output.require(spec, name.matches("[\\w.]+"), "--release takes a name such as 0.2, but it is '" + name + "'");
        Output.require(spec, Files.isRegularFile(jar), "--release takes a jar, but there is no " + jar);
        String system = ClassPaths.RELEASE + name;
        Files.copy(jar, ClassPaths.released(system), StandardCopyOption.REPLACE_EXISTING);
        systems = Stream.concat(systems.stream(), Stream.of(system)).distinct().toList();
    }

    private boolean compare(Progress progress) throws IOException {
        Grid grid = new Grid(isKeyOnly);
        List<String> due = new ArrayList<>();
        for (String system : new LinkedHashSet<>(systems)) {
            if (!ClassPaths.isThere(system)) {
                progress.note(SystemOption.missing(system) + "; left out");
            } else if (isComplete(samples(system), grid)) {
                progress.note(system + " was measured before; delete " + samplesOf(system) + " to do it again");
            } else {
                Files.deleteIfExists(samplesOf(system));
                Files.deleteIfExists(originOf(system));
                due.add(system);
            }
        }
        List<String> working;
        try (Alternation all = new Alternation(
                due, system -> cluster.spec(system, true, Grid.MOST_IN_FLIGHT, Duration.ZERO), progress)) {
            all.measure(grid.points(), measuring, sample -> JsonLines.append(samplesOf(sample.system()), sample));
            working = all.systems();
        }
        working.forEach(system -> JsonLines.append(originOf(system), Machine.origin(system)));
        return working.equals(due);
    }

    private boolean isComplete(List<Sample> samples, Grid grid) {
        return grid.points().stream()
                .allMatch(point -> samples.stream().filter(point::isOf).count() >= measuring.repeat());
    }

    /** Returns whether there were samples. */
    private boolean report(Progress progress) throws IOException {
        List<Sample> samples = new ArrayList<>();
        List<Origin> origins = new ArrayList<>();
        for (String system : systems) {
            List<Sample> own = samples(system);
            if (own.isEmpty()) {
                progress.note("There are no samples of " + system + " in " + state);
            }
            samples.addAll(own);
            origins.addAll(JsonLines.read(originOf(system), Origin.class));
        }
        if (samples.isEmpty()) {
            progress.note("Nothing was measured, so there is nothing to report");
            return false;
        }
        Report report = new Report(samples, origins);

        Files.writeString(page, report.into(Files.exists(page) ? Files.readString(page) : "# Benchmarks\n"));
        progress.note("Written: " + page);
        return true;
    }

    private List<Sample> samples(String system) {
        return JsonLines.read(samplesOf(system), Sample.class);
    }

    private Path samplesOf(String system) {
        return state.resolve(system + ".jsonl");
    }

    private Path originOf(String system) {
        return state.resolve(system + ".origin.json");
    }
}
