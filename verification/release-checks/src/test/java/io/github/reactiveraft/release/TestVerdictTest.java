package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.release.ListedTest.Reason;
import io.github.reactiveraft.release.TestCompiler.Complaint;
import io.github.reactiveraft.release.TestResult.Outcome;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TestVerdictTest {

    private static final TestClass PLAIN = new TestClass("raft-api", "api.PlainTest", false);
    private static final TestClass DEEP = new TestClass("raft-core", "core.DeepTest", false);
    private static final TestClass SWEEP = new TestClass("raft-core", "core.SweepIT", true);
    private static final List<TestClass> ALL = List.of(PLAIN, DEEP, SWEEP);

    @Test
    void runInWhichEverythingPassesHasNoProblems() {
        TestVerdict verdict = verdict(List.of(), passed(PLAIN), passed(PLAIN), passed(DEEP));

        assertThat(verdict.problems()).isEmpty();
        assertThat(verdict.report())
                .map(line -> line.replaceAll(" +", " "))
                .containsSequence("Left out, because they have only sweeps:", " core.SweepIT")
                .endsWith("raft-api 1 1 | 0 0 0 | 2 0 0", "raft-core 1 0 | 0 1 0 | 1 0 0", "all 2 1 | 0 1 0 | 3 0 0");
    }

    @Test
    void unlistedFailureIsAProblemAlsoInAClassThatUsesInternals() {
        TestVerdict verdict = verdict(List.of(), failed(PLAIN, "was 2"), failed(DEEP, "was 3"));

        assertThat(verdict.problems())
                .containsExactly(
                        "Fails, and is not listed: api.PlainTest#test: was 2",
                        "Fails, and is not listed: core.DeepTest#test (its class uses internals): was 3");
        assertThat(verdict.report())
                .containsSequence("Failures of classes that use only the API:", "  api.PlainTest#test: NOT LISTED", "")
                .containsSequence("Failures of classes that also use internals:", "  core.DeepTest#test: NOT LISTED");
    }

    @Test
    void entryExcusesOnlyAFailureWithItsWords() {
        List<ListedTest> listed = List.of(listed(Reason.WRONG_RESULT, PLAIN));

        assertThat(verdict(listed, failed(PLAIN, "it was 2"), passed(DEEP)).problems())
                .isEmpty();
        assertThat(verdict(listed, failed(PLAIN, "it was 2"), failed(PLAIN, "timeout"), passed(DEEP))
                        .problems())
                .containsExactly("Fails, and is not listed: api.PlainTest#test: timeout");
    }

    @Test
    void entryWhoseTestNoLongerFailsIsAProblemUnlessTheTestWasSkipped() {
        List<ListedTest> listed = List.of(listed(Reason.DELIBERATE_CHANGE, PLAIN));
        TestResult skipped = new TestResult(PLAIN.name(), "test", Outcome.SKIPPED, "");

        assertThat(verdict(listed, passed(PLAIN), passed(DEEP)).problems())
                .containsExactly("Is listed, but does not fail with these words: api.PlainTest#test: was 2");
        assertThat(verdict(listed, skipped, passed(DEEP)).problems()).isEmpty();
    }

    @Test
    void internalsExcuseOnlyAClassThatUsesThem() {
        List<ListedTest> listed = List.of(listed(Reason.INTERNALS, PLAIN), listed(Reason.INTERNALS, DEEP));

        assertThat(verdict(listed, failed(PLAIN, "was 2"), failed(DEEP, "was 2"))
                        .problems())
                .containsExactly("Is listed for its internals, but uses only the API: api.PlainTest#test");
    }

    @Test
    void classWithoutResultsIsAProblemUnlessItIsListedAsNotRun() {
        TestVerdict listed = verdict(List.of(new ListedTest(Reason.NOT_RUN, PLAIN.name(), "", "")), passed(DEEP));

        assertThat(verdict(List.of(), passed(DEEP)).problems()).containsExactly("Has no results: api.PlainTest");
        assertThat(listed.problems()).isEmpty();
        assertThat(listed.plan().toRun()).containsExactly(DEEP, SWEEP);
    }

    @Test
    void classThatDoesNotCompileIsAProblemOnlyIfItIsBroken() {
        Complaint broken = new Complaint(PLAIN.file(), 5, 1, "cannot find symbol");
        TestPlan plan = plan(List.of(), List.of(broken, new Complaint(DEEP.file(), 5, 1, "cannot find symbol")));

        assertThat(plan.toRun()).containsExactly(SWEEP);
        assertThat(new TestVerdict(plan, List.of()).problems()).containsExactly("No longer compiles: " + broken);
    }

    @Test
    void wordsSelectModulesAndClasses() {
        assertThat(TestPlan.select(ALL, List.of())).isEqualTo(ALL);
        assertThat(TestPlan.select(ALL, List.of("raft-core"))).containsExactly(DEEP, SWEEP);
        assertThat(TestPlan.select(ALL, List.of("SweepIT", "api.PlainTest"))).containsExactly(PLAIN, SWEEP);
        assertThatIllegalArgumentException().isThrownBy(() -> TestPlan.select(ALL, List.of("raft-core", "Test")));
    }

    @Test
    void entriesAboutOtherClassesDoNotCountButMustExist() {
        List<ListedTest> listed = List.of(listed(Reason.WRONG_RESULT, PLAIN), listed(Reason.WRONG_RESULT, DEEP));

        assertThat(TestPlan.entriesAbout(List.of(DEEP), ALL, listed)).containsExactly(listed.get(1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TestPlan.entriesAbout(List.of(DEEP), List.of(DEEP), listed));
    }

    private static TestVerdict verdict(List<ListedTest> listed, TestResult... results) {
        return new TestVerdict(plan(listed, List.of()), List.of(results));
    }

    private static TestPlan plan(List<ListedTest> listed, List<Complaint> complaints) {
        List<TestSource> sources =
                List.of(source(PLAIN, Set.of()), source(DEEP, Set.of("core.Hidden")), source(SWEEP, Set.of()));
        return new TestPlan(ALL, new Qualification(sources, complaints), listed);
    }

    private static TestSource source(TestClass test, Set<String> internals) {
        return new TestSource(test.file(), Set.of(), List.of(new TestSource.Part(0, 10, internals)));
    }

    private static ListedTest listed(Reason reason, TestClass test) {
        return new ListedTest(reason, test.name(), "test", "was 2");
    }

    private static TestResult passed(TestClass test) {
        return new TestResult(test.name(), "test", Outcome.PASSED, "");
    }

    private static TestResult failed(TestClass test, String failure) {
        return new TestResult(test.name(), "test", Outcome.FAILED, failure);
    }
}
