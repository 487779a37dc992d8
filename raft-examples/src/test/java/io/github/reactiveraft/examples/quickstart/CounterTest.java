package io.github.reactiveraft.examples.quickstart;

import io.github.reactiveraft.examples.quickstart.CounterApp.Counter;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

// snippet: test
class CounterTest {

    @Seeds(20)
    void countsOnAfterTheLeaderStops(RaftClusters clusters) {
        var cluster = clusters.simulated(Counter::new, spec -> spec.checkSnapshots());

        StepVerifier.create(Flux.just(1L, 2L, 3L).concatMap(cluster.client("c1")::submit))
                .expectNext(1L)
                .then(() -> cluster.crash(cluster.leader()))
                .expectNext(3L, 6L)
                .verifyComplete();
    }
}
// end
