package io.github.reactiveraft.test.cluster;

import static io.github.reactiveraft.test.cluster.RealCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

@DisplayName("thesis §4: a node that nobody knew becomes a member, and moves")
@Tag("slow")
class NewMemberTest {

    private static String address(RaftNode<?, ?, ?> node) {
        return Objects.requireNonNull(node.admin()
                .memberStatuses()
                .flatMapIterable(members -> members)
                .filter(member -> member.node().equals(node.id()))
                .map(MemberStatus::address)
                .blockFirst(TIMEOUT));
    }

    @Test
    void membersFindItUnderItsNewAddress() {
        try (RealCluster cluster = new RealCluster()) {
            RaftNode<Long, String, Long> n1 = cluster.start("n1");
            cluster.start("n2");
            RaftNode<Long, String, Long> n3 = cluster.start("n3");
            RaftNode<Long, String, Long> n4 =
                    cluster.startNewcomer("n4", RSocketRaftTransport.listening("127.0.0.1:0"));
            Members four = Members.of("n1", "n2", "n3", "n4");

            n1.admin().changeMembers(four.at("n4", address(n4))).blockLast(TIMEOUT);
            cluster.stop("n4");
            n1.submit(7L).block(TIMEOUT);
            RaftNode<Long, String, Long> moved =
                    cluster.startNewcomer("n4", RSocketRaftTransport.listening("127.0.0.1:0"));
            String elsewhere = address(moved);
            // It tells its address by itself, and the leader writes it down.
            n3.admin()
                    .members()
                    .repeat()
                    .takeUntil(now -> elsewhere.equals(now.addresses().get(NodeId.of("n4"))))
                    .blockLast(TIMEOUT);
            cluster.stop("n2");

            // Three of four are a majority only with n4.
            assertThat(moved.submit(8L)
                            .then(Mono.defer(() -> moved.read("last")))
                            .block(TIMEOUT))
                    .isEqualTo(8L);
        }
    }

    /** In the log, it would stop every member at every start. */
    @Test
    void addressThatIsNoneIsRefused() {
        try (RealCluster cluster = new RealCluster()) {
            RaftNode<Long, String, Long> n1 = cluster.start("n1");
            cluster.start("n2");
            cluster.start("n3");

            StepVerifier.create(n1.admin()
                            .changeMembers(Members.of("n1", "n2", "n3").at("n2", "nowhere")))
                    .expectErrorSatisfies(failure -> assertThat(failure)
                            .isInstanceOf(RaftException.Rejected.class)
                            .hasMessageContaining("'nowhere' has no port"))
                    .verify(TIMEOUT);

            assertThat(n1.submit(7L).block(TIMEOUT)).isEqualTo(7L);
        }
    }
}
