package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Systems;
import io.github.reactiveraft.benchmarks.results.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "compare", description = "Measures the systems one at a time, and writes the tables of a page.")
final class CompareCommand extends Comparison {

    private static final List<Point> POINTS = List.of(
            Point.writes(16, 1),
            Point.writes(16, 64),
            Point.writes(16, FULL_LOAD),
            Point.writes(PAYLOAD, 1),
            Point.writes(PAYLOAD, 64),
            Point.writes(PAYLOAD, 256),
            Point.writes(PAYLOAD, FULL_LOAD),
            Point.writes(4096, 64),
            Point.reads(16, 64),
            Point.reads(16, FULL_LOAD));

    @Option(names = "--systems", split = ",", description = SYSTEMS + " Those that were not built are left out.")
    private List<String> systems = List.of("ours", "aeron", "aeron-one-thread", "ratis", "jraft", "jgroups", "etcd");

    @Option(
            names = "--release",
            paramLabel = "NAME=JAR",
            description = "The benchmarks.jar of an earlier release; adds the system release-NAME. May be repeated."
                    + " A copy stays beside this jar, for the other commands too.")
    private Map<String, Path> releases = new LinkedHashMap<>();

    @Option(names = "--page", description = "The page that gets the results.")
    private Path page = Path.of("docs/reference/benchmarks.md");

    @Override
    void run() throws IOException {
        List<String> named = new ArrayList<>(systems);
        for (Map.Entry<String, Path> release : releases.entrySet()) {
            named.add(addRelease(release.getKey(), release.getValue()));
        }
        List<String> built = new ArrayList<>();
        for (String system : named) {
            Systems.whyMissing(system).ifPresentOrElse(reason -> note(reason + "; left out"), () -> built.add(system));
        }
        Report report = compare(built, List.of(POINTS));
        check(!report.samples().isEmpty(), "Nothing was measured, so there is nothing to report");
        Files.writeString(page, report.into(Files.exists(page) ? Files.readString(page) : "# Benchmarks\n"));
        note("Written: " + page);
    }

    private String addRelease(String name, Path jar) throws IOException {
        require(name.matches("[\\w.]+"), "--release takes a name such as 0.2, but it is '" + name + "'");
        require(Files.isRegularFile(jar), "--release takes a jar, but there is no " + jar);
        String system = Systems.RELEASE + name;
        Files.copy(jar, Systems.jar(system), StandardCopyOption.REPLACE_EXISTING);
        return system;
    }

    @Override
    Cluster start(String system) {
        return Cluster.start(spec(system, FULL_LOAD));
    }
}
