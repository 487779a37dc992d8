package io.github.reactiveraft.test.cluster;

import static io.github.reactiveraft.test.cluster.RealCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import org.junit.jupiter.api.Test;

/** A cluster that one node has founded alone, and others have joined. */
class GrownClusterTest {

    @Test
    void removedMemberThatAsksDoesNotDeposeTheFounder() {
        try (RealCluster cluster = new RealCluster()) {
            RaftNode<Long, String, Long> founder = cluster.startAlone("n1");
            RaftNode<Long, String, Long> second = cluster.startJoining("n2");
            founder.admin().changeMembers(cluster.members("n1", "n2")).blockLast(PATIENCE);
            founder.admin().changeMembers(Members.of("n1")).blockLast(PATIENCE);
            long term = founder.status().term();

            second.read("last").onErrorComplete(RaftException.class).block(PATIENCE);

            assertThat(founder.submit(7L).block(PATIENCE)).isEqualTo(7L);
            assertThat(founder.status().term()).isEqualTo(term);
        }
    }

    /** Started as on the first day, the founder could found a second cluster. */
    @Test
    void founderComesBackWithoutItsData() {
        try (RealCluster cluster = new RealCluster(RaftSettings.Spec::readmitEmptyMembers)) {
            RaftNode<Long, String, Long> founder = cluster.startAlone("n1");
            founder.submit(7L).block(PATIENCE);
            RaftNode<Long, String, Long> second = cluster.startJoining("n2");
            cluster.startJoining("n3");
            founder.admin().changeMembers(cluster.members("n1", "n2", "n3")).blockLast(PATIENCE);

            cluster.stop("n1");
            cluster.wipe("n1");
            second.submit(8L).block(PATIENCE);
            founder = cluster.startAlone("n1");

            assertThat(second.submit(9L).block(PATIENCE)).isEqualTo(9L);
            founder.statuses()
                    .filter(status -> status.lastApplied() >= second.status().commitIndex())
                    .blockFirst(PATIENCE);
            second.admin().changeMembers(Members.of("n1", "n2", "n3")).blockLast(PATIENCE);
            assertThat(founder.read("last").block(PATIENCE)).isEqualTo(9L);
        }
    }
}
