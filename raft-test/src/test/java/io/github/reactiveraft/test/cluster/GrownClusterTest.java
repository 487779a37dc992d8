package io.github.reactiveraft.test.cluster;

import static io.github.reactiveraft.test.cluster.RealCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import org.junit.jupiter.api.Test;

/** A cluster that one node has founded alone, and others have joined. */
class GrownClusterTest {

    @Test
    void removedMemberThatAsksDoesNotDeposeTheInitialMember() {
        try (RealCluster cluster = new RealCluster()) {
            RaftNode<Long, String, Long> initialMember = cluster.startAlone("n1");
            RaftNode<Long, String, Long> second = cluster.startJoining("n2");
            initialMember.admin().changeMembers(cluster.members("n1", "n2")).blockLast(TIMEOUT);
            initialMember.admin().changeMembers(Members.of("n1")).blockLast(TIMEOUT);
            long term = initialMember.status().term();

            second.read("last").onErrorComplete(RaftException.class).block(TIMEOUT);

            assertThat(initialMember.submit(7L).block(TIMEOUT)).isEqualTo(7L);
            assertThat(initialMember.status().term()).isEqualTo(term);
        }
    }

    /** Started as on the first day, the founder could found a second cluster. */
    @Test
    void initialMemberComesBackWithoutItsData() {
        try (RealCluster cluster = new RealCluster(RaftSettings.Spec::readmitEmptyMembers)) {
            RaftNode<Long, String, Long> initialMember = cluster.startAlone("n1");
            initialMember.submit(7L).block(TIMEOUT);
            RaftNode<Long, String, Long> second = cluster.startJoining("n2");
            cluster.startJoining("n3");
            initialMember
                    .admin()
                    .changeMembers(cluster.members("n1", "n2", "n3"))
                    .blockLast(TIMEOUT);

            cluster.stop("n1");
            cluster.wipe("n1");
            second.submit(8L).block(TIMEOUT);
            initialMember = cluster.startAlone("n1");

            assertThat(second.submit(9L).block(TIMEOUT)).isEqualTo(9L);
            initialMember
                    .statuses()
                    .filter(status -> status.lastApplied() >= second.status().commitIndex())
                    .blockFirst(TIMEOUT);
            second.admin().changeMembers(Members.of("n1", "n2", "n3")).blockLast(TIMEOUT);
            assertThat(initialMember.read("last").block(TIMEOUT)).isEqualTo(9L);
        }
    }
}
