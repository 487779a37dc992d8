package io.github.reactiveraft.reach;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "scripts/reach",
        sortOptions = false,
        description = {
            "Records which branches the simulations and the tests take, and reports those that nothing takes.",
            "A step runs only what has no recording, has failed, or has changed or executed a class that has changed."
        },
        footer = "With --no-build as the first argument, the script does not compile the project first.")
final class ReachCommand implements Callable<Integer> {

    private final Project project;
    private final PrintWriter out;
    private final PrintWriter progress;

    @Parameters(
            paramLabel = "STEP",
            description = "Any of ${COMPLETION-CANDIDATES} (default: all but dense-seeds and sweep-tests).")
    private List<Step> steps = new ArrayList<>();

    @Option(
            names = "--seeds",
            paramLabel = "COUNT",
            description = "The seeds of the sweep (default: ${DEFAULT-VALUE}).")
    private int seedCount = 300;

    @Option(names = "--only", paramLabel = "REGEX", description = "Run only test classes whose full name has a match.")
    private Pattern only = Pattern.compile("");

    @Option(names = "--new", description = "Run only what has no recording, or has changed itself.")
    private boolean isOnlyNew;

    @Option(names = "--again", description = "Run even what has a current recording.")
    private boolean isAgain;

    @Option(names = "--report", description = "Run nothing, and report what is recorded.")
    private boolean isOnlyReport;

    @Mixin
    private SharedOptions options = new SharedOptions();

    ReachCommand(Project project, PrintWriter out, PrintWriter progress) {
        this.project = project;
        this.out = out;
        this.progress = progress;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Results results = options.results(project);
        Reasons reasons = new Reasons(project.untakenBranches());
        MeasuredCode code = new MeasuredCode(project);
        List<Suite> suites = Suite.allOf(project);
        for (Step step : Step.values()) {
            if (!isOnlyReport && (steps.isEmpty() ? step.isDefault() : steps.contains(step))) {
                List<Suite> due = new ArrayList<>();
                for (Suite suite : suites) {
                    if (suite.step() == step && isDue(suite, results, code)) {
                        due.add(suite);
                    }
                }
                record(step, due, results, code);
            }
        }
        ReachReport report = new ReachReport(project, code, new Coverage(suites, results, code), reasons);
        return report.write(results, out) ? 0 : 1;
    }

    private boolean isDue(Suite suite, Results results, MeasuredCode code) throws IOException {
        if (suite.step().runsTests() && !only.matcher(suite.name()).find()) {
            return false;
        }
        Recording recording = results.recordingOf(suite).orElse(null);
        if (isAgain || recording == null || !recording.fingerprint().equals(suite.fingerprint())) {
            return true;
        }
        if (!suite.step().runsTests()) {
            // The same seeds would end in the same way.
            return !recording.runs().get(0).id().equals(String.join(" ", simulatorCommand(suite.step())));
        }
        return !isOnlyNew && !(recording.hasPassed() && recording.isCurrent(suite, code));
    }

    private void record(Step step, List<Suite> suites, Results results, MeasuredCode code)
            throws IOException, InterruptedException {
        if (step.runsTests()) {
            new TestRecorder(project, code, results, progress).record(step, suites, options.jobCount());
            return;
        }
        for (Suite suite : suites) {
            progress.println(step + ": the simulator writes to " + results.workFile(suite.name() + ".log"));
            Progress done = new Progress(progress, 1);
            Recording recording =
                    new Simulator(project, results).record(suite, simulatorCommand(step), options.jobCount());
            done.onDone(step + (recording.hasPassed() ? "" : " FAILED"), recording.cost());
        }
    }

    private List<String> simulatorCommand(Step step) {
        return switch (step) {
            case SEEDS ->
                List.of(
                        "sweep",
                        "--seeds",
                        String.valueOf(SharedOptions.positive("--seeds", seedCount)),
                        "--no-crash-points");
            case CRASH_POINTS -> List.of("crash-points");
            case DENSE_SEEDS -> Simulator.DENSE_SEEDS;
            case SIMULATION_TESTS, SWEEP_TESTS, DIRECTED_TESTS ->
                throw new IllegalArgumentException("The step " + step + " runs tests");
        };
    }
}
