package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusterSpec;
import io.github.reactiveraft.test.RaftClusters;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.test.StepVerifier;

/** What docs/develop/own-codecs.md shows about acting at a set time. */
@ExtendWith(RaftClusterExtension.class)
class WakeupTest {

    @Test
    void reservationEndsWithoutAnotherCommand(RaftClusters clusters) {
        RaftCluster<String, String, String> cluster = clusters.simulated(Seat::new, RaftClusterSpec::wrongClocks);
        StepVerifier.create(cluster.submit("reserve")).expectNext("reserved").verifyComplete();

        cluster.advance(Duration.ofSeconds(9));
        StepVerifier.create(cluster.read("")).expectNext("reserved").verifyComplete();

        cluster.advance(Duration.ofSeconds(2));
        StepVerifier.create(cluster.read("")).expectNext("free").verifyComplete();
    }
}
