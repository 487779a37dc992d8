package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Tries mutants, and keeps each verdict at once. A survivor meets only the tests and seeds that it has not met yet. */
final class MutantTrials {

    private final Results results;
    private final CoveringTests coveringTests;
    private final Duration budget;
    private final @Nullable DenseSeeds denseSeeds;
    private final Set<TestCase> broken = ConcurrentHashMap.newKeySet();

    MutantTrials(Results results, CoveringTests coveringTests, Duration budget, @Nullable DenseSeeds denseSeeds) {
        this.results = results;
        this.coveringTests = coveringTests;
        this.budget = budget;
        this.denseSeeds = denseSeeds;
    }

    Map<Mutant, Verdict> run(Project project, List<Mutant> mutants, int jobCount, PrintWriter progressOutput)
            throws InterruptedException {
        Map<Mutant, Verdict> verdicts = new ConcurrentHashMap<>();
        Progress progress = new Progress(progressOutput, mutants.size());
        Jobs.run(jobCount, mutants, (number, queue) -> {
            try (SwappingRunner runner = new SwappingRunner(project, results, "mutants-" + number)) {
                for (Mutant mutant = queue.poll(); mutant != null; mutant = queue.poll()) {
                    Cost before = runner.spent();
                    Trial trial = new Trial(mutant, new TestJudge(runner, broken));
                    Verdict verdict = trial.run();
                    results.keep(mutant, verdict);
                    verdicts.put(mutant, verdict);
                    progress.onDone(
                            verdict.kind() + " " + mutant.line().file().getFileName() + ":"
                                    + mutant.line().number() + ", " + mutant.mutation() + "; " + verdict.detail(),
                            runner.spent().minus(before).plus(trial.seedCost));
                }
            }
        });
        return verdicts;
    }

    /** The tests that have failed without a mutant. */
    List<String> brokenTests() {
        return broken.stream().map(TestCase::name).sorted().toList();
    }

    private final class Trial {

        private final Mutant mutant;
        private final TestJudge judge;
        private final Set<String> survived = new HashSet<>();
        private Cost seedCost = Cost.NONE;

        private Trial(Mutant mutant, TestJudge judge) {
            this.mutant = mutant;
            this.judge = judge;
        }

        private Verdict run() throws IOException, InterruptedException {
            Optional<Verdict> kept = results.verdictOf(mutant);
            if (kept.isPresent() && kept.get().kind() != Verdict.Kind.SURVIVED) {
                return kept.get();
            }
            kept.ifPresent(verdict -> survived.addAll(verdict.survived()));
            MutantGenerator.write(mutant, results.overlayOf(mutant));
            Optional<String> linkError = MutantGenerator.linkError(mutant, results.overlayOf(mutant));
            if (linkError.isPresent()) {
                return new Verdict(Verdict.Kind.NOT_LINKED, linkError.get(), Set.of());
            }
            List<TestCase> tests = coveringTests.of(mutant);
            for (TestCase test : CoveringTests.within(budget, tests)) {
                if (!survived.contains(test.fingerprint())) {
                    TestJudge.Judgement judgement = judge.judge(mutant, test);
                    if (judgement.kind() == TestJudge.Kind.DETECTS) {
                        return killedBy(test.name() + ": " + judgement.detail());
                    } else if (judgement.kind() == TestJudge.Kind.MISSES) {
                        survived.add(test.fingerprint());
                    }
                }
            }
            long passedCount = tests.stream()
                    .map(TestCase::fingerprint)
                    .filter(survived::contains)
                    .count();
            return runDenseSeeds(
                    tests.isEmpty()
                            ? "no test executes the line"
                            : passedCount + " of " + tests.size() + " tests have run");
        }

        private Verdict runDenseSeeds(String aboutTests) throws IOException, InterruptedException {
            if (denseSeeds == null) {
                return survivor(aboutTests + ", and the dense seeds were left out");
            }
            if (survived.contains(denseSeeds.fingerprint())) {
                return survivor(aboutTests + ", and the dense seeds have missed it before");
            }
            DenseSeeds.Result result = denseSeeds.judge(mutant);
            seedCost = result.cost();
            if (result.kind() == TestJudge.Kind.DETECTS) {
                return killedBy(result.detail());
            } else if (result.kind() == TestJudge.Kind.MISSES) {
                survived.add(denseSeeds.fingerprint());
            }
            return survivor(aboutTests + ", and " + result.detail());
        }

        private Verdict killedBy(String detail) {
            return new Verdict(Verdict.Kind.KILLED, detail, Set.of());
        }

        private Verdict survivor(String detail) {
            return new Verdict(Verdict.Kind.SURVIVED, detail, survived);
        }
    }
}
