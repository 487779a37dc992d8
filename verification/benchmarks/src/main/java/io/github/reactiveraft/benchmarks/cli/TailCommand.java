package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.ClusterSpec;
import io.github.reactiveraft.benchmarks.trace.Mark;
import io.github.reactiveraft.benchmarks.trace.SlowestHundredth;
import io.github.reactiveraft.benchmarks.trace.Trace;
import io.github.reactiveraft.processes.CleanupHook;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "tail",
        sortOptions = false,
        description = "Sends one command at a time, and tells where the slowest hundredth spent its time.")
final class TailCommand implements Callable<Integer> {

    private static final Point LOAD = new Point(Point.DURABLE, 256, 1, 0);
    private static final Path MEMORY = Path.of("/dev/shm");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--seconds",
            defaultValue = "20",
            paramLabel = "COUNT",
            description = "How long it measures; only the last 70,000 commands count (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Mixin
    private WarmUpOptions warming = new WarmUpOptions();

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Override
    public Integer call() throws IOException {
        ClusterSpec plain = options.spec("ours", true, 1, Duration.ZERO);
        Output.require(spec, seconds > 0 && plain.memberCount() == 3, "--seconds takes 1 and more, --members only 3");
        warming.check(spec);
        Progress progress = new Progress(spec.commandLine().getErr());
        Path directory = Files.createTempDirectory(MEMORY, "benchmark-trace-");
        CleanupHook.add(directory);
        long from;
        try (Cluster cluster = Cluster.start(plain.withJavaOption("-D" + Trace.DIRECTORY + "=" + directory))) {
            Consumer<Duration> load = time -> cluster.load(LOAD.load(Duration.ZERO, time));
            warming.warmUp().run("ours", load, cluster::compilerTime, progress);
            progress.now("measuring for " + seconds + " s");
            from = System.nanoTime();
            load.accept(Duration.ofSeconds(seconds));
        }
        List<List<Mark>> traces = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                traces.add(Trace.read(file, from));
            }
        }
        SlowestHundredth result = SlowestHundredth.of(traces);
        progress.clear();
        Output.print(spec, result, result::text);
        return 0;
    }
}
