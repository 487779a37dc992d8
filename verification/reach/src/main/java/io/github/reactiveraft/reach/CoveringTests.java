package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.RecordedRun;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jacoco.core.data.ExecutionData;

/** Finds in the recordings which test methods may detect each mutant of a sample, and in which order to run them. */
final class CoveringTests {

    /** The weight of a test that is not known to execute the line. */
    private static final int UNCERTAIN = 8;

    private static final int SAME_NAME = 1;
    private static final int SAME_PACKAGE = 3;
    private static final int SAME_MODULE = 6;
    private static final int ELSEWHERE = 10;

    private final Map<String, List<Mutant>> mutantsByClass;
    private final Map<Mutant, List<Candidate>> candidates = new HashMap<>();
    private int recordedCount;

    CoveringTests(List<Mutant> sample, List<Suite> suites, Results results) throws IOException {
        mutantsByClass = sample.stream()
                .collect(Collectors.groupingBy(mutant -> mutant.type().internalName()));
        for (Suite suite : suites) {
            if (suite.step().runsTests()) {
                results.recordingOf(suite).ifPresent(recording -> add(suite, recording));
            }
        }
        if (recordedCount == 0) {
            throw new IllegalArgumentException(
                    "No test is recorded in " + results.directory() + ". Run scripts/reach first.");
        }
    }

    /** All tests for a mutant, the cheapest and nearest first. */
    List<TestCase> of(Mutant mutant) {
        return candidates.getOrDefault(mutant, List.of()).stream()
                .sorted(Comparator.comparing(Candidate::rank))
                .map(Candidate::test)
                .toList();
    }

    /** The tests that fit into a budget, in their order. The first one always does. */
    static List<TestCase> within(Duration budget, List<TestCase> tests) {
        List<TestCase> chosen = new ArrayList<>();
        Duration sum = Duration.ZERO;
        for (TestCase test : tests) {
            if (chosen.isEmpty() || sum.plus(test.price()).compareTo(budget) <= 0) {
                chosen.add(test);
                sum = sum.plus(test.price());
            }
        }
        return chosen;
    }

    private void add(Suite suite, Recording recording) {
        recordedCount++;
        List<TestCase> tests = new ArrayList<>();
        Map<Mutant, Map<TestCase, Integer>> weights = new HashMap<>();
        for (RecordedRun run : recording.runs()) {
            if (run.hasPassed()) {
                TestCase test = new TestCase(suite, run.id(), run.cost());
                tests.add(test);
                Recording.probesOf(run).forEach(probes -> weigh(test, probes, weights));
            }
        }
        weights.forEach((mutant, known) -> {
            int distance = distance(suite, mutant.type());
            for (TestCase test : tests) {
                // JaCoCo misses a line whose call throws, so the other methods of a near class are tried too.
                if (known.containsKey(test) || distance <= SAME_PACKAGE) {
                    long weight = (long) distance * known.getOrDefault(test, UNCERTAIN);
                    candidates
                            .computeIfAbsent(mutant, first -> new ArrayList<>())
                            .add(new Candidate(test, test.price().multipliedBy(weight)));
                }
            }
        });
    }

    /** If the class has changed since the recording, each test that has used it may execute the line. */
    private void weigh(TestCase test, ExecutionData probes, Map<Mutant, Map<TestCase, Integer>> weights) {
        for (Mutant mutant : mutantsByClass.getOrDefault(probes.getName(), List.of())) {
            boolean hasChanged = probes.getId() != mutant.type().id();
            if (hasChanged || mutant.type().isExecuted(mutant.line().number(), probes)) {
                weights.computeIfAbsent(mutant, first -> new HashMap<>()).put(test, hasChanged ? UNCERTAIN : 1);
            }
        }
    }

    private static int distance(Suite suite, MeasuredClass type) {
        if (suite.shortName().startsWith(type.name().replaceAll(".*\\.|\\$.*", ""))) {
            return SAME_NAME;
        }
        // A package is also tested from the one that its internal code serves.
        String testPackage = suite.name().substring(0, suite.name().lastIndexOf('.') + 1);
        if (type.name().startsWith(testPackage)) {
            return SAME_PACKAGE;
        }
        return suite.module().equals(type.module()) ? SAME_MODULE : ELSEWHERE;
    }

    private record Candidate(TestCase test, Duration rank) {}
}
