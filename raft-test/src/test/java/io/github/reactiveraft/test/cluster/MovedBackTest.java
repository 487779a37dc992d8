package io.github.reactiveraft.test.cluster;

import static io.github.reactiveraft.test.cluster.RealCluster.TIMEOUT;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

@ExtendWith(Quiet.class)
class MovedBackTest {

    @Test
    void theLogFollowsAMemberBackToTheAddressInTheSettings() {
        try (RealCluster cluster = new RealCluster()) {
            String home = cluster.address("n3");
            RaftNode<Long, String, Long> first = cluster.start("n1");
            cluster.start("n2").submit(1L).block(TIMEOUT);
            cluster.move("n3");
            cluster.start("n3").read("last").block(TIMEOUT);
            first.admin().changeMembers(cluster.members("n1", "n2", "n3")).blockLast(TIMEOUT);
            cluster.stop("n3");
            // The others forget that it has moved, and it cannot lead without this entry.
            first.submit(2L).block(TIMEOUT);
            cluster.stop("n1");
            cluster.stop("n2");

            cluster.moveTo("n3", home);
            cluster.start("n3");
            cluster.start("n2");
            Flux<Members> seen = cluster.start("n1")
                    .admin()
                    .members()
                    .delayElement(Duration.ofMillis(50))
                    .repeat();

            StepVerifier.create(
                            seen.any(members -> home.equals(members.addresses().get(NodeId.of("n3")))))
                    .expectNext(true)
                    .expectComplete()
                    .verify(TIMEOUT);
        }
    }
}
