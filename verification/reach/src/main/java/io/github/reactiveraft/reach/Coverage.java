package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import io.github.reactiveraft.reach.worker.RecordedRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;

/** The sum of all kept recordings. */
final class Coverage {

    private final ExecutionDataStore ofSimulations = new ExecutionDataStore();
    private final ExecutionDataStore ofAll = new ExecutionDataStore();
    private final Map<Step, StepTotal> totals = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Set<String> changedClasses = new TreeSet<>();

    Coverage(List<Suite> suites, Results results, MeasuredCode code) throws IOException {
        for (Suite suite : suites) {
            StepTotal total = totals.computeIfAbsent(suite.step(), step -> new StepTotal());
            total.suiteCount++;
            Optional<Recording> recording = results.recordingOf(suite);
            if (recording.isPresent()) {
                total.add(suite, recording.get(), code);
                recording.get().runs().forEach(run -> add(suite, run, code));
            }
        }
    }

    ExecutionDataStore ofSimulations() {
        return ofSimulations;
    }

    ExecutionDataStore ofAll() {
        return ofAll;
    }

    /** Says what the sum consists of, and what it lacks. */
    void printOrigin(PrintWriter out) {
        totals.forEach((step, total) -> {
            if (step.isDefault() || total.recordedCount > 0) {
                out.printf(
                        Locale.ROOT,
                        "%s: %d of %d recorded, %d outdated; %d s of processor time%s%n",
                        step,
                        total.recordedCount,
                        total.suiteCount,
                        total.outdatedCount,
                        total.cost.processor().toSeconds(),
                        total.arguments);
            }
        });
        failures.forEach(failure -> out.println("Failed: " + failure));
        if (!changedClasses.isEmpty()) {
            out.println("Outdated recordings do not count for these classes, which have changed: "
                    + String.join(", ", changedClasses));
        }
    }

    private void add(Suite suite, RecordedRun run, MeasuredCode code) {
        if (!run.hasPassed()) {
            failures.add(TestCase.nameOf(suite, run.id()) + ": " + run.failure());
            // A failed test shows nothing about its branches, but one finding does not void the other seeds.
            if (suite.step().runsTests()) {
                return;
            }
        }
        for (ExecutionData probes : Recording.probesOf(run)) {
            if (code.hasChangedSince(probes)) {
                changedClasses.add(probes.getName().replaceAll(".*/|\\$.*", ""));
            } else {
                merge(probes, ofAll);
                if (suite.step().isSimulation()) {
                    merge(probes, ofSimulations);
                }
            }
        }
    }

    /** With {@code put}, both stores would share one array. */
    private static void merge(ExecutionData probes, ExecutionDataStore store) {
        store.get(probes.getId(), probes.getName(), probes.getProbes().length).merge(probes);
    }

    private static final class StepTotal {

        private int suiteCount;
        private int recordedCount;
        private int outdatedCount;
        private Cost cost = Cost.NONE;
        private String arguments = "";

        private void add(Suite suite, Recording recording, MeasuredCode code) {
            recordedCount++;
            outdatedCount += recording.isCurrent(suite, code) ? 0 : 1;
            cost = cost.plus(recording.cost());
            if (!suite.step().runsTests()) {
                arguments = " (simulator " + recording.runs().get(0).id() + ")";
            }
        }
    }
}
