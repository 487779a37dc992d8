package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.ClientGateway;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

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

    @Test
    void hostWithoutAReplicaIsRecognisedAlthoughItKnowsTheMembers() {
        NodeReport report = NodeReport.of(NodeId.of("h4"), new HostWithoutReplica())
                .blockOptional()
                .orElseThrow();

        assertThat(NodeReport.parse("a", report.toString()).isOfHostWithoutReplica())
                .isTrue();
    }

    private static final class HostWithoutReplica implements ClientGateway {

        @Override
        public OptionalLong groupNumber() {
            return OptionalLong.of(5);
        }

        @Override
        public Flux<Members> knownMembers() {
            return Flux.just(Members.of("h1", "h2", "h3"));
        }

        @Override
        public Flux<LeaderChange> leaders() {
            return Flux.never();
        }

        @Override
        public Mono<Long> openSession() {
            return Mono.never();
        }

        @Override
        public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
            return Mono.never();
        }

        @Override
        public Mono<Bytes> read(Bytes query, ReadMode mode) {
            return Mono.never();
        }

        @Override
        public Flux<Change<Bytes>> watch() {
            return Flux.never();
        }

        @Override
        public Flux<Change<Bytes>> watch(long fromIndex) {
            return Flux.never();
        }
    }
}
