package io.github.reactiveraft.test.cluster;

import static io.github.reactiveraft.test.cluster.RealCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Members come back elsewhere and without their data, and the cluster takes them in again")
class EmptyMemberTest {

    /** In the end, no disk is left that the data was first written to. */
    @Test
    void nothingIsLostThoughEveryDiskIs() {
        try (RealCluster cluster = new RealCluster(RaftSettings.Spec::readmitEmptyMembers)) {
            cluster.start("n1");
            cluster.start("n2");
            RaftNode<Long, String, Long> last = cluster.start("n3");
            last.submit(5L).block(TIMEOUT);
            for (String name : List.of("n1", "n2", "n3")) {
                cluster.awaitIntroductions(name);
            }

            for (String name : List.of("n1", "n2", "n3")) {
                cluster.stop(name);
                cluster.wipe(name);
                cluster.move(name);
                last = cluster.start(name);
                last.statuses().filter(status -> status.problem().isPresent()).blockFirst(TIMEOUT);
                last.statuses().filter(status -> status.problem().isEmpty()).blockFirst(TIMEOUT);
                // Completes when all three vote again.
                last.admin().changeMembers(Members.of("n1", "n2", "n3")).blockLast(TIMEOUT);
            }

            assertThat(last.read("last").block(TIMEOUT)).isEqualTo(5L);
            assertThat(last.admin().members().block(TIMEOUT)).hasToString("[n1, n2, n3]");
        }
    }
}
