package io.github.reactiveraft.examples.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.test.ClusterNode;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.sim.CallTime;
import io.github.reactiveraft.test.sim.CodeTimes;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** What docs/reference/test-kit.md shows about breaking things. */
@ExtendWith(RaftClusterExtension.class)
class FaultsTest {

    @Test
    void nodeWithAFullDiskGoesOnWhenThereIsRoom(RaftClusters clusters) {
        // snippet: full-disk
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Tally::new, spec -> spec.disks(4096));
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        ClusterNode<Long, String, Long> follower = cluster.followers().get(0);

        cluster.fullDisk(follower);
        StepVerifier.create(Flux.range(0, 200).concatMap(n -> cluster.submit(1L)))
                .expectNextCount(200)
                .verifyComplete();
        assertThat(follower.status().map(RaftStatus::storage)).contains(StorageHealth.FULL);
        StepVerifier.create(follower.read("total")).expectNext(200L).verifyComplete();

        cluster.freeDisk(follower);
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        // end
    }

    @Test
    void callerThatGivesUpOnASlowCommandAddsOnce(RaftClusters clusters) {
        // snippet: code-times
        CodeTimes slow = CodeTimes.none().withApply(CallTime.of(Duration.ofMillis(200)));
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Tally::new, spec -> spec.codeTimes(slow));

        Mono<Long> impatient = cluster.backgroundClient("c1")
                .submit(5L)
                .timeout(Duration.ofMillis(50), cluster.scheduler())
                .retry();

        StepVerifier.create(cluster.drive(impatient)).expectNext(5L).verifyComplete();
        StepVerifier.create(cluster.read("total")).expectNext(5L).verifyComplete();
        // end
    }
}
