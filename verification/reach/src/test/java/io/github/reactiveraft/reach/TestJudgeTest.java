package io.github.reactiveraft.reach;

import static io.github.reactiveraft.reach.Outcome.Kind.CRASHED;
import static io.github.reactiveraft.reach.Outcome.Kind.FAILED;
import static io.github.reactiveraft.reach.Outcome.Kind.OUT_OF_ELAPSED_TIME;
import static io.github.reactiveraft.reach.Outcome.Kind.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.reach.worker.Cost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestJudgeTest {

    private static final Cost SECOND = new Cost(Duration.ofSeconds(1), Duration.ofSeconds(1));

    private final Script script = new Script();
    private final Set<TestCase> broken = new HashSet<>();
    private final Mutant mutant;
    private final TestCase test;

    TestJudgeTest(@TempDir Path root) throws IOException {
        SampleProject sample = new SampleProject(root);
        mutant = sample.mutants().get(0);
        test = new TestCase(new Suite(Step.DIRECTED_TESTS, sample.project().simulator(), "ATest", ""), "a", SECOND);
    }

    @Test
    void testDetectsAMutantIfItFailsOnlyWithItAndDoesSoTwice() throws Exception {
        assertThat(judge(FAILED, PASSED, FAILED)).isEqualTo(TestJudge.Kind.DETECTS);
        assertThat(script.calls).containsExactly("with", "without", "with");
    }

    @Test
    void testThatFailsWithoutTheMutantGivesNoVerdictAndDoesNotRunAgain() throws Exception {
        assertThat(judge(FAILED, FAILED, FAILED)).isEqualTo(TestJudge.Kind.NO_VERDICT);
        assertThat(judge()).isEqualTo(TestJudge.Kind.NO_VERDICT);
        assertThat(broken).containsExactly(test);
    }

    @Test
    void jvmThatAnEarlierMutantHasDamagedIsReplaced() throws Exception {
        assertThat(judge(FAILED, FAILED, PASSED, PASSED)).isEqualTo(TestJudge.Kind.MISSES);
        assertThat(script.calls).containsExactly("with", "without", "discard", "without", "with");
    }

    @Test
    void timeoutOnABusyMachineKillsNoMutant() throws Exception {
        script.cost = SECOND.times(60);

        assertThat(judge(OUT_OF_ELAPSED_TIME, PASSED, PASSED)).isEqualTo(TestJudge.Kind.MISSES);
        assertThat(script.lastLimit.elapsed()).isEqualTo(Duration.ofMinutes(3));
    }

    @Test
    void jvmThatIsEndedFromOutsideConfirmsNoFailure() throws Exception {
        assertThat(judge(FAILED, PASSED, CRASHED)).isEqualTo(TestJudge.Kind.NO_VERDICT);
    }

    private TestJudge.Kind judge(Outcome.Kind... outcomes) throws IOException, InterruptedException {
        script.outcomes.addAll(List.of(outcomes));
        return new TestJudge(script, broken).judge(mutant, test).kind();
    }

    private static final class Script implements TestRunner {

        private final Deque<Outcome.Kind> outcomes = new ArrayDeque<>();
        private final List<String> calls = new ArrayList<>();
        private Cost cost = SECOND;
        private Cost lastLimit = Cost.NONE;

        @Override
        public Outcome runWith(Mutant mutant, TestCase test, Cost limit) {
            return next("with", limit);
        }

        @Override
        public Outcome runWithout(TestCase test, Cost limit) {
            return next("without", limit);
        }

        @Override
        public void discard(ProjectModule module) {
            calls.add("discard");
        }

        private Outcome next(String call, Cost limit) {
            calls.add(call);
            lastLimit = limit;
            return new Outcome(outcomes.remove(), "", cost);
        }
    }
}
