package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import io.github.reactiveraft.reach.worker.RecordedRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tries survivors against the dense seeds, if those pass without a mutant and execute the line. For any thread. */
final class DenseSeeds {

    private static final Cost MARGIN = new Cost(Duration.ofSeconds(10), Duration.ofMinutes(10));
    private static final int SLOWDOWN = 3;

    private final Simulator simulator;
    private final Results results;
    private final Suite suite;
    private @Nullable RecordedRun control;

    /**
     * What the seeds say about a mutant.
     *
     * @param kind whether they detect it
     * @param detail the same in words
     * @param cost what that took
     */
    record Result(TestJudge.Kind kind, String detail, Cost cost) {}

    DenseSeeds(Project project, Results results, List<Suite> suites) {
        this.simulator = new Simulator(project, results);
        this.results = results;
        this.suite = suites.stream()
                .filter(candidate -> candidate.step() == Step.DENSE_SEEDS)
                .findFirst()
                .orElseThrow();
    }

    /** Changes with any main code. */
    String fingerprint() {
        return suite.fingerprint();
    }

    Result judge(Mutant mutant) throws IOException, InterruptedException {
        RecordedRun original = control();
        if (!original.hasPassed()) {
            String detail = "the dense seeds fail without a mutant, with " + original.failure();
            return new Result(TestJudge.Kind.NO_VERDICT, detail, Cost.NONE);
        }
        if (!executes(original, mutant)) {
            return new Result(TestJudge.Kind.MISSES, "the dense seeds do not execute the line", Cost.NONE);
        }
        Outcome outcome = simulator.runDenseSeeds(
                results.overlayOf(mutant), original.cost().times(SLOWDOWN).plus(MARGIN));
        return switch (outcome.kind()) {
            case PASSED -> new Result(TestJudge.Kind.MISSES, "the dense seeds pass", outcome.cost());
            case FAILED, OUT_OF_PROCESSOR_TIME ->
                new Result(TestJudge.Kind.DETECTS, "the dense seeds: " + outcome.detail(), outcome.cost());
            // Virtual time never waits, so the cause lies outside the simulator.
            case CRASHED, OUT_OF_ELAPSED_TIME ->
                new Result(
                        TestJudge.Kind.NO_VERDICT,
                        "the dense seeds gave no verdict: " + outcome.detail(),
                        outcome.cost());
        };
    }

    private synchronized RecordedRun control() throws IOException, InterruptedException {
        if (control == null) {
            Optional<Recording> kept = results.recordingOf(suite)
                    .filter(recording -> recording.fingerprint().equals(fingerprint()));
            Recording recording = kept.isPresent() ? kept.get() : simulator.record(suite, Simulator.DENSE_SEEDS, 1);
            control = recording.runs().get(0);
        }
        return control;
    }

    private static boolean executes(RecordedRun run, Mutant mutant) {
        return Recording.probesOf(run).stream()
                .anyMatch(probes -> probes.getId() == mutant.type().id()
                        && mutant.type().isExecuted(mutant.line().number(), probes));
    }
}
