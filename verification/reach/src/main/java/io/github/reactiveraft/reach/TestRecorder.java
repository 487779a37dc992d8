package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import io.github.reactiveraft.reach.worker.RecordedRun;
import io.github.reactiveraft.reach.worker.TestWorker;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jacoco.core.data.ExecutionDataWriter;

/** Runs test classes under JaCoCo, and keeps the probes of each as soon as it is done. */
final class TestRecorder {

    private static final String METHOD_TIMEOUT = "-Djunit.jupiter.execution.timeout.testable.method.default=";

    private final Project project;
    private final MeasuredCode code;
    private final Results results;
    private final PrintWriter progressOutput;

    TestRecorder(Project project, MeasuredCode code, Results results, PrintWriter progressOutput) {
        this.project = project;
        this.code = code;
        this.results = results;
        this.progressOutput = progressOutput;
    }

    /** Records suites that all belong to this step. */
    void record(Step step, List<Suite> suites, int jobCount) throws InterruptedException {
        List<String> options = new ArrayList<>();
        options.add(ChildJvm.coverageAgent(project.scope(), "output=none"));
        // The heaps are the largest ones of the POMs.
        options.addAll(
                step == Step.SWEEP_TESTS
                        ? List.of("-Xmx2g", METHOD_TIMEOUT + "12h")
                        : List.of("-Xms768m", "-Xmx2g", METHOD_TIMEOUT + "5m", ChildJvm.SHORT_LIVED));
        Progress progress = new Progress(progressOutput, suites.size());
        Jobs.run(jobCount, suites, (number, queue) -> {
            try (WorkerPool pool = new WorkerPool(project, results, step + "-" + number, options)) {
                for (Suite suite = queue.poll(); suite != null; suite = queue.poll()) {
                    record(suite, pool, progress);
                }
            }
        });
    }

    private void record(Suite suite, WorkerPool pool, Progress progress) throws IOException, InterruptedException {
        boolean isSweep = suite.step() == Step.SWEEP_TESTS;
        Duration limit = isSweep ? Duration.ofHours(24) : Duration.ofMinutes(20);
        Path file = pool.workFile(".runs");
        Outcome outcome = pool.workerOf(suite.module())
                .ask(
                        new Cost(limit, limit),
                        TestWorker.RECORD,
                        suite.name(),
                        isSweep ? "sweep" : "!sweep",
                        file.toString());
        Recording recording = new Recording(
                suite.fingerprint(),
                outcome.hasPassed()
                        ? read(file)
                        : List.of(new RecordedRun(suite.name(), outcome.detail(), outcome.cost(), new byte[0])));
        results.keep(suite, recording);
        progress.onDone(
                suite.step() + ": " + suite.shortName() + (recording.hasPassed() ? "" : " FAILED"), outcome.cost());
    }

    private List<RecordedRun> read(Path file) throws IOException {
        List<RecordedRun> runs = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (RecordedRun run : RecordedRun.readAll(in)) {
                if (!Suite.isLeftOut(run)) {
                    runs.add(withoutOtherVersions(run));
                }
            }
        }
        return runs;
    }

    /** A test of an upgrade also loads the classes of an earlier release, which would make it look outdated. */
    private RecordedRun withoutOtherVersions(RecordedRun run) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ExecutionDataWriter writer = new ExecutionDataWriter(bytes);
        Recording.probesOf(run).stream()
                .filter(probes -> !code.hasChangedSince(probes))
                .forEach(writer::visitClassExecution);
        return new RecordedRun(run.id(), run.failure(), run.cost(), bytes.toByteArray());
    }
}
