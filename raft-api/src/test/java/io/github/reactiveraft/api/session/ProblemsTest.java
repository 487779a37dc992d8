package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Problem.Severity;
import io.github.reactiveraft.api.session.Problem.Subject;
import io.github.reactiveraft.api.session.Problem.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemsTest {

    private static final NodeId H1 = NodeId.of("h1");
    private static final NodeId H2 = NodeId.of("h2");

    private static Problem seen(ProblemCode code, String group, NodeId member, NodeId reporter) {
        return Problem.of(code, new Subject(group, member, reporter), Wording.whole(code + " " + group));
    }

    private static Problem own(ProblemCode code, String group, NodeId member) {
        return seen(code, group, member, member);
    }

    private static Problem outage(String group) {
        return Problem.of(ProblemCode.NO_LEADER, group, null, "NO_LEADER " + group)
                .with(Severity.OUTAGE)
                .suspecting(List.of(H1, H2));
    }

    private static List<String> arranged(Problem... found) {
        return Problems.arrange(List.of(found)).stream()
                .map(tree -> tree.all().map(Problem::sentence).toList().toString())
                .toList();
    }

    @Test
    void sentenceBeginsWithTheGroupOnlyIfAMemberReportsIt() {
        assertThat(own(ProblemCode.BEHIND, "a", H1).sentenceWithGroup()).isEqualTo("Group a on h1: BEHIND a");
        assertThat(outage("a").sentenceWithGroup()).isEqualTo("NO_LEADER a");
    }

    @Test
    void faultOfAMachineExplainsAllItsGroups() {
        assertThat(arranged(
                        own(ProblemCode.BEHIND, "b", H1),
                        seen(ProblemCode.DISK_FULL, "a", H1, H2),
                        own(ProblemCode.DISK_FULL, "a", H1),
                        own(ProblemCode.BEHIND, "c", H2)))
                .containsExactly("[DISK_FULL a, BEHIND b]", "[BEHIND c]");
    }

    @Test
    void faultOfAReplicaExplainsOnlyItsGroupAndReplacesTheAdviceToStartItsHost() {
        assertThat(arranged(
                        seen(ProblemCode.UNREACHABLE, "a", H2, H1),
                        own(ProblemCode.STOPPED, "a", H2),
                        own(ProblemCode.BEHIND, "b", H2)))
                .containsExactly("[STOPPED a]", "[BEHIND b]");
    }

    @Test
    void longWaitIsListedUnderTheFaultOfAVoterOfItsGroup() {
        assertThat(arranged(
                        own(ProblemCode.LONG_WAIT, "a", H1).suspecting(List.of(H1, H2)),
                        own(ProblemCode.LONG_WAIT, "b", H1).suspecting(List.of(H1)),
                        own(ProblemCode.DISK_STALLED, "a", H2)))
                .containsExactly("[DISK_STALLED a, LONG_WAIT a]", "[LONG_WAIT b]");
    }

    @Test
    void whatDoesNotServeComesFirstAndWarningsLast() {
        assertThat(arranged(
                        own(ProblemCode.CLOCK, "a", H1),
                        own(ProblemCode.STOPPED, "a", H1),
                        own(ProblemCode.LOG_DAMAGED, "z", H2),
                        outage("z")))
                .containsExactly("[LOG_DAMAGED z, NO_LEADER z]", "[STOPPED a]", "[CLOCK a]");
    }

    @Test
    void warningThatExplainsAnErrorIsAnError() {
        assertThat(Problems.arrange(
                        List.of(own(ProblemCode.STALLED_LATELY, "a", H1), own(ProblemCode.BEHIND, "a", H1))))
                .extracting(Problems.Tree::severity)
                .containsExactly(Severity.ERROR);
    }

    @Test
    void failingTaskIsNotHiddenUnderAnotherProblemOfItsMember() {
        assertThat(arranged(own(ProblemCode.DISK_FULL, "a", H1), own(ProblemCode.TASK_FAILING, "a", H1)))
                .containsExactly("[DISK_FULL a]", "[TASK_FAILING a]");
    }

    @Test
    void manyGroupsThatElectAreOneProblem() {
        assertThat(arranged(outage("a"), outage("b"), outage("a"))).containsExactly("[NO_LEADER a, NO_LEADER b]");
    }

    @Test
    void shardsOfOneNameOrManyGroupsWithTheSameFaultAreOneProblem() {
        assertThat(arranged(
                        own(ProblemCode.STOPPED, "a.0of2", H1),
                        own(ProblemCode.STOPPED, "a.1of2", H2),
                        own(ProblemCode.STOPPED, "b", H2)))
                .containsExactly("[STOPPED a.0of2, STOPPED a.1of2]", "[STOPPED b]");
        assertThat(arranged(IntStream.range(0, 6)
                        .mapToObj(number -> own(ProblemCode.STOPPED, "g" + number, H1))
                        .toArray(Problem[]::new)))
                .hasSize(1);
    }

    @Test
    void healthHasTheWorstEffectsAndNamesWhatNeedsARestart() {
        List<Problem> found = List.of(
                own(ProblemCode.BEHIND, "a", H1).withProbes(Readiness.CATCHING_UP, true),
                own(ProblemCode.DISK_FULL, "a", H1).withProbes(Readiness.DEGRADED, true),
                own(ProblemCode.HANDLER_DISABLED, "a", H1).withProbes(Readiness.READY, false));

        assertThat(Problems.health(found, decisive -> decisive.orElseThrow().sentence()))
                .isEqualTo(new Health(Readiness.DEGRADED, false, "HANDLER_DISABLED a"));
    }

    @Test
    void reportOfRelease05IsReadByItsDiagnosesAndTasks() {
        String text = "replica a FOLLOWER 9 9 0 3 1 1 DISK_FULL h1 no+room cannot+send \nmember h1 0.5 3 1 2";

        assertThat(MemberReport.decode(text).get(0).allProblems())
                .extracting(problem -> problem.code() + " " + problem.member() + " " + problem.sentence())
                .containsExactly("DISK_FULL h1 no room", "TASK_FAILING h1 h1 cannot send");
    }

    @Test
    void problemOfALaterReleaseKeepsItsSentenceAndSeverity() {
        Problem sent = own(ProblemCode.CLOCK, "a b,%", H1).suspecting(List.of(H2));
        Fields in = new Fields(sent.encode().replaceFirst("CLOCK", "MOON") + " more");
        in.text();

        assertThat(Problem.decode(in))
                .isEqualTo(new Problem(
                        ProblemCode.OTHER,
                        sent.subject(),
                        Severity.WARNING,
                        Readiness.READY,
                        true,
                        List.of(H2),
                        sent.wording()));
    }

    @Test
    void everyCauseOfADiagnosisHasACode() {
        assertThat(Diagnosis.Cause.values())
                .filteredOn(cause -> cause != Diagnosis.Cause.HEALTHY)
                .allMatch(cause -> ProblemCode.named(cause.name()).cause() == cause);
    }

    @Test
    void troubleshootingIsIndexedByTheCodes() throws IOException {
        String page = Files.readString(Path.of("../docs/operate/troubleshooting.md"));

        assertThat(Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|")
                        .matcher(page)
                        .results()
                        .map(row -> row.group(1)))
                .containsExactlyElementsOf(
                        Stream.of(ProblemCode.values()).map(Enum::name).sorted().toList());
    }

    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, UNREACHABLE, 1",
        "NOT_STARTED, NOT_STARTED, 1",
        "NOT_STARTED, OVERLOADED, 2",
        "TIMING, NOT_STARTED, 2"
    })
    void problemOfAHostHidesOneOfTheSameDepthOnlyIfBothAreSilences(ProblemCode ofHost, ProblemCode ofGroup, int count) {
        Problem host = Problem.of(ofHost, new Subject(null, H2, H1), Wording.whole("of the host"));

        assertThat(arranged(host, seen(ofGroup, "a", H2, H1))).hasSize(count).contains("[of the host]");
    }
}
