package io.github.reactiveraft.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.internal.PlacementReport;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reports of states that are hard to bring about on a real machine. */
class ClusterReportTest {

    private static final NodeId N1 = NodeId.of("n1");
    private static final NodeId N2 = NodeId.of("n2");
    private static final Diagnosis HEALTHY = new Diagnosis(Diagnosis.Cause.HEALTHY, List.of(), "");

    /** Its group understands a command version that no command has needed yet. */
    private static MemberReport member(NodeId node, long freeBytes, Problem... problems) {
        MemberReport.Replica replica = new MemberReport.Replica(
                "_hosts", Role.LEADER, 1, 1, 1, 1, 1, 2, HEALTHY, List.of(), new TreeMap<>(), List.of(problems), false);
        return new MemberReport(
                node,
                MemberReport.RELEASE,
                MemberReport.LATEST_LEVEL,
                freeBytes,
                100L << 30,
                List.of(replica),
                List.of(),
                true);
    }

    private static ClusterReport report(boolean isSecondUp, MemberReport... reports) {
        SortedMap<NodeId, HostStatus> hosts = new TreeMap<>();
        for (NodeId id : List.of(N1, N2)) {
            boolean isUp = id.equals(N1) || isSecondUp;
            hosts.put(
                    id,
                    new PlacementReport.Host(id, "", "", new TreeSet<>(), isUp, false, true, 0, 0, Optional.empty()));
        }
        return ClusterReport.of(
                new PlacementReport(hosts, new TreeMap<>(), true, false, true, "main", List.of()),
                HEALTHY,
                Stream.of(reports).collect(Collectors.toMap(MemberReport::node, report -> report)),
                null);
    }

    @Test
    void lowDiskEndsWhenSpaceIsFreed() {
        assertThat(report(false, member(N1, 1 << 20)).problems())
                .map(ListedProblem::code)
                .containsExactly(ProblemCode.DISK_LOW);
        assertThat(report(false, member(N1, 2L << 30)).problems()).isEmpty();
    }

    @Test
    void ageOfASlowHandlerDoesNotDependOnTheClockOfTheCommandLine() {
        assertThat(ofSlowHandler(0, 1_000)).containsExactly(ProblemCode.SLOW_HANDLER);
        assertThat(ofSlowHandler(Long.MAX_VALUE / 2, 20_000)).isEmpty();
    }

    private static Stream<ProblemCode> ofSlowHandler(long start, long age) {
        SortedMap<String, Long> figures =
                new TreeMap<>(Map.of("slow command A", 500L, "slow-at", start, "slow-age", age));
        ClusterReport.Group group =
                new ClusterReport.Group("a", "k", "n1", 1, false, 1, 1, 0, List.of(), figures, true);
        return FigureProblems.of(group, true).map(Problem::code);
    }

    @Test
    void missingReportEndsWhenAnotherAttemptGetsIt() {
        assertThat(report(true, member(N1, -1)).problems())
                .map(ListedProblem::code)
                .containsExactly(ProblemCode.NO_REPORT);
        assertThat(report(true, member(N1, -1), member(N2, -1)).problems()).isEmpty();
    }

    @Test
    void fullHeapThatAnOlderHostCallsAnErrorOfEachGroupIsOneWarning() {
        Problem[] told = Stream.of("a", "b")
                .map(group ->
                        Problem.of(ProblemCode.HEAP_FULL, group, N1, "full").with(Problem.Severity.ERROR))
                .toArray(Problem[]::new);

        assertThat(report(false, member(N1, -1, told)).problems())
                .singleElement()
                .matches(
                        one -> one.warning() && one.full() && one.consequences().isEmpty());
    }

    @Test
    void replicaOfADeletedGroupDoesNotAskToBeAdded() {
        Problem ofDeleted = Problem.of(ProblemCode.NOT_ADDED, "deleted", N1, "add it");
        Problem ofCatalog = Problem.of(ProblemCode.NOT_ADDED, "_hosts", N1, "add it");

        assertThat(report(false, member(N1, -1, ofDeleted)).problems()).isEmpty();
        assertThat(report(false, member(N1, -1, ofCatalog)).problems()).hasSize(1);
    }

    @Test
    void pageDoesNotTakeAMemberThatIsDownForAnUpgrade() {
        ClusterReport report = report(false, member(N1, -1));

        assertThat(Upgrade.of(report).heldBackBy()).containsExactly("n2 does not answer");
        assertThat(Upgrade.atAGlance(report).sentences()).noneMatch(line -> line.contains("held back"));
    }
}
