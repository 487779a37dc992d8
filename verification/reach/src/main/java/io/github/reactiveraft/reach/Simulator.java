package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import io.github.reactiveraft.reach.worker.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs the simulator's command line, each time in a new JVM. */
final class Simulator {

    /** The seeds that a surviving mutant meets. */
    static final List<String> DENSE_SEEDS =
            List.of("sweep", "--kind", "dense", "--from", "1", "--seeds", "10", "--no-crash-points", "--stop");

    private static final Cost RECORDING_LIMIT = new Cost(Duration.ofHours(24), Duration.ofHours(24));
    private static final int FINDING = 1;

    private final Project project;
    private final Results results;

    Simulator(Project project, Results results) {
        this.project = project;
        this.results = results;
    }

    /** Records a run and keeps it. A finding makes it a failed run, but any other bad end is thrown. */
    Recording record(Suite suite, List<String> command, int threadCount) throws IOException, InterruptedException {
        Path probes = results.workFile(suite.name() + ".exec");
        Files.deleteIfExists(probes);
        List<String> options = new ArrayList<>();
        options.add(ChildJvm.coverageAgent(project.scope(), "destfile=" + probes));
        if (suite.step() == Step.DENSE_SEEDS) {
            options.add(ChildJvm.SHORT_LIVED);
        }
        ProcessBuilder builder = builder(project.simulator().classPath(), options, command, threadCount);
        Outcome outcome = run(builder, results.workFile(suite.name() + ".log"), RECORDING_LIMIT);
        if (!outcome.isAnswer()) {
            throw new IllegalStateException("simulator " + String.join(" ", command) + ": " + outcome.detail());
        }
        RecordedRun run = new RecordedRun(
                String.join(" ", command), outcome.detail(), outcome.cost(), Files.readAllBytes(probes));
        Recording recording = new Recording(suite.fingerprint(), List.of(run));
        results.keep(suite, recording);
        return recording;
    }

    /** Runs the dense seeds with a directory of classes that hide the project's own. */
    Outcome runDenseSeeds(Path overlay, Cost limit) throws IOException, InterruptedException {
        List<Path> classPath = new ArrayList<>(project.simulator().classPath());
        classPath.add(0, overlay);
        ProcessBuilder builder = builder(classPath, List.of(ChildJvm.SHORT_LIVED), DENSE_SEEDS, 1);
        return run(builder, overlay.resolveSibling("dense-seeds.log"), limit);
    }

    private ProcessBuilder builder(List<Path> classPath, List<String> options, List<String> command, int threadCount) {
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("-Xms512m", "-Xmx2g", "-DTEST_LOG_LEVEL=OFF", project.simulatorMain()));
        arguments.addAll(command);
        arguments.addAll(List.of("--threads", String.valueOf(threadCount)));
        return ChildJvm.builder(project, project.simulator(), classPath, arguments);
    }

    private static Outcome run(ProcessBuilder builder, Path log, Cost limit) throws IOException, InterruptedException {
        try (ChildJvm jvm = new ChildJvm(builder.redirectErrorStream(true).redirectOutput(log.toFile()))) {
            return jvm.await(jvm.process().onExit(), limit, process -> judge(process.exitValue(), log));
        }
    }

    private static Outcome judge(int exitCode, Path log) {
        return switch (exitCode) {
            case 0 -> new Outcome(Outcome.Kind.PASSED, "", Cost.NONE);
            case FINDING -> new Outcome(Outcome.Kind.FAILED, "a finding; see " + log, Cost.NONE);
            default -> new Outcome(Outcome.Kind.CRASHED, "exit code " + exitCode + "; see " + log, Cost.NONE);
        };
    }
}
