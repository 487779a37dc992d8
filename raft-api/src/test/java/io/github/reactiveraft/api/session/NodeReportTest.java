package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeReportTest {

    @ParameterizedTest
    @CsvSource({"0, , false, false", "1, , true, false", "1, n1, true, true"})
    void nodeThatTellsOnlyItsLeaderIsAMemberOnceItHasATerm(
            long term, @Nullable String leader, boolean isMember, boolean hasLeader) {
        LeaderChange change = new LeaderChange(term, Optional.ofNullable(leader).map(NodeId::of));

        NodeReport report = NodeReport.ofLeader("a", change);

        assertThat(report.isMember()).isEqualTo(isMember);
        assertThat(report.hasLeader()).isEqualTo(hasLeader);
    }

    @Test
    void reportWithTooFewWordsIsMalformed() {
        assertThatIllegalArgumentException().isThrownBy(() -> NodeReport.parse("a", "n1 -"));
    }

    @ParameterizedTest
    @CsvSource({
        "group=6, group=5, true",
        "group=5, group=5, false",
        "group=4, group=5, false",
        "group=6, member, false",
        "member, group=-1, false",
        "group=2147483652, group=5, true",
        "group=2147483653, group=5, false"
    })
    void onlyALaterGroupOfTheSameHostsIsASuccessor(String one, String other, boolean succeeds) {
        assertThat(NodeReport.parse("a", "a - 3 " + one).succeeds(NodeReport.parse("b", "b - 3 " + other)))
                .isEqualTo(succeeds);
    }
}
