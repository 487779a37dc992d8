package io.github.reactiveraft.examples.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** What docs/operate/members.md shows about members. */
@ExtendWith(RaftClusterExtension.class)
class MembersTest {

    /** Replaces n3 by n4. */
    private static Mono<Members> replace(RaftNode<Long, String, Long> node) {
        // snippet: replace
        Flux<String> steps = node.admin()
                .members()
                .flatMapMany(now ->
                        node.admin().changeMembers(now.without("n3").with("n4").at("n4", "10.0.0.4:7001")))
                .map(step -> step.toString());
        // end
        return steps.then(node.admin().members());
    }

    @Test
    void memberIsReplaced(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster =
                clusters.simulated(Tally::new, spec -> spec.newcomers(1).storage(MemoryStorage::new));
        StepVerifier.create(cluster.submit(5L)).expectNext(5L).verifyComplete();

        Members now =
                cluster.drive(replace(cluster.node(1).raft().orElseThrow())).block();

        assertThat(now).hasToString("[n1, n2, n4]");
    }
}
