package io.github.reactiveraft.test.cluster;

import static io.github.reactiveraft.test.cluster.RealCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftNode;
import org.junit.jupiter.api.Test;

/** A member that was removed while it was down comes back, and does not know it. */
class RemovedMemberTest {

    @Test
    void itIsToldAndDisturbsNobody() {
        try (RealCluster cluster = new RealCluster()) {
            RaftNode<Long, String, Long> n1 = cluster.start("n1");
            cluster.start("n2");
            cluster.start("n3");
            n1.submit(7L).block(TIMEOUT);
            cluster.stop("n3");
            n1.admin().changeMembers(Members.of("n1", "n2")).blockLast(TIMEOUT);
            long term = n1.status().term();

            RaftNode<Long, String, Long> back = cluster.start("n3");
            back.statuses().filter(status -> status.problem().isPresent()).blockFirst(TIMEOUT);

            assertThat(back.diagnosis().cause()).isEqualTo(Diagnosis.Cause.REMOVED);
            assertThat(n1.status().term()).isEqualTo(term);

            n1.admin().changeMembers(Members.of("n1", "n2", "n3")).blockLast(TIMEOUT);
            back.statuses().filter(status -> status.problem().isEmpty()).blockFirst(TIMEOUT);
            assertThat(back.read("last").block(TIMEOUT)).isEqualTo(7L);
        }
    }
}
