package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ReportedProblem;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A task of a whole host, such as its backups, is one problem of that host. */
@Tag("slow")
class HostTaskTest extends HostFixture {

    private static final String SENTENCE = "h1 cannot save: try again";

    private void assertIsReportedOnce() {
        String printed = raft("diagnose --json").out();
        JsonNode problems = JsonMapper.shared().readTree(printed).path("problems");
        assertThat(problems).as(printed).hasSize(1);
        assertThat(problems.at("/0/text").asString()).isEqualTo(SENTENCE);
        assertThat(problems.at("/0/group").isNull()).isTrue();
        assertThat(problems.at("/0/consequences")).isEmpty();
        assertThat(first().reportedProblems()).map(ReportedProblem::sentence).containsExactly(SENTENCE);
    }

    @Test
    void failingTaskIsReportedOnceWithAnyNumberOfGroups() {
        electionTimeout = ABOVE_ANY_PAUSE;
        bootstrap(1);
        Disposable task = first().monitor(() -> Optional.of("cannot save: try again"));
        assertIsReportedOnce();
        assertThat(raft("snapshot --timeout 1s").exitCode())
                .as("an unhealthy catalog does not prove that there is no group")
                .isNotZero();

        raft("groups create a --kind echo --replicas 1").done();
        raft("groups create b --kind echo --replicas 1").done();
        assertIsReportedOnce();
        assertThat(raft("diagnose --group a").out()).contains(SENTENCE);

        task.dispose();
        raft("diagnose").done();
    }
}
