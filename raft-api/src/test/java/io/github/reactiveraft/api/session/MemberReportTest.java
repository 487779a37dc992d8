package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class MemberReportTest {

    private static final NodeId NODE = NodeId.of("n1");

    @ParameterizedTest
    @CsvSource({"HEALTHY, FOLLOWER, true", "UNREACHABLE, LEADER, true", "UNREACHABLE, FOLLOWER, false"})
    void replicaWithoutCodesIsCurrentIfItIsHealthyOrLeads(Diagnosis.Cause cause, Role role, boolean isCurrent) {
        assertThat(replica(role, cause).isCurrent()).isEqualTo(isCurrent);
    }

    @ParameterizedTest
    @CsvSource({"CLOCK, READY, true", "BEHIND, CATCHING_UP, false", "NO_REPORT, READY, false"})
    void replicaWithProblemsIsCurrentIfItIsReadyAndHasReported(
            ProblemCode code, Health.Readiness readiness, boolean isCurrent) {
        Problem problem = Problem.of(code, "main", NODE, "wrong").withProbes(readiness, true);

        assertThat(replica(Role.LEADER, Diagnosis.Cause.HEALTHY, problem).isCurrent())
                .isEqualTo(isCurrent);
    }

    @ParameterizedTest
    @CsvSource({"HEALTHY, 0", "DISK_FULL, 1"})
    void diagnosisOfAMemberWithoutCodesIsAProblemUnlessItIsHealthy(Diagnosis.Cause cause, int count) {
        MemberReport report =
                new MemberReport(NODE, "0.5", 1, 2, 3, List.of(replica(Role.FOLLOWER, cause)), List.of(), false);

        assertThat(report.allProblems())
                .hasSize(count)
                .allMatch(problem -> problem.code().cause() == cause);
    }

    @ParameterizedTest
    @CsvSource({"'', false", "' false', false", "' true', true", "' true later', true"})
    void linesAndFieldsOfOtherReleasesAreTolerated(String end, boolean hasCodes) {
        assertThat(MemberReport.decode("later line\nmember n1 0.5 1 2 3" + end))
                .containsExactly(new MemberReport(NODE, "0.5", 1, 2, 3, List.of(), List.of(), hasCodes));
    }

    @ParameterizedTest
    @CsvSource({"'', true", "' true', true", "' false', false"})
    void figuresShowAServiceOnlyIfTheMemberDoesNotSayWhetherItRunsOne(String end, boolean runsService) {
        String line = "replica a LEADER 1 1 1 1 1 1 HEALTHY  fine  bytes+timers=0,failed=0" + end;

        List<MemberReport> reports = MemberReport.decode(line + "\nmember n1 0.6 1 2 3");

        assertThat(reports.get(0).replicas()).singleElement().returns(runsService, MemberReport.Replica::runsService);
        assertThat(MemberReport.decode(MemberReport.encode(reports))).isEqualTo(reports);
    }

    @Test
    void onlyASourceGivesReports() {
        List<MemberReport> reports = List.of(MemberReport.ofOlderRelease(NODE));
        MemberReport.Source source = through -> Mono.just(reports);

        StepVerifier.create(MemberReport.from(source, null)).expectNext(reports).verifyComplete();
        StepVerifier.create(MemberReport.from("no source", null)).verifyError(RaftException.Unavailable.class);
    }

    private static MemberReport.Replica replica(Role role, Diagnosis.Cause cause, Problem... problems) {
        Diagnosis diagnosis = new Diagnosis(cause, List.of(), "a sentence");
        return new MemberReport.Replica(
                "main", role, 1, 1, 1, 1, 1, 1, diagnosis, List.of(), new TreeMap<>(), List.of(problems), false);
    }
}
