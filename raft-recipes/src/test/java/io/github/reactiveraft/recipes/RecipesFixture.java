package io.github.reactiveraft.recipes;

import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusterSpec;
import io.github.reactiveraft.test.RaftClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A simulated cluster with three applications. */
@ExtendWith(RaftClusterExtension.class)
abstract class RecipesFixture {

    static final Duration TIMEOUT = Duration.ofSeconds(6);
    static final Duration SECOND = Duration.ofSeconds(1);

    RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster;
    Application first;
    Application second;
    Application third;

    @BeforeEach
    void start(RaftClusters clusters) {
        cluster = clusters.simulated(RecipeMachine::new, RaftClusterSpec::wrongClocks);
        cluster.awaitConverged().block();
        first = new Application(cluster, "first", TIMEOUT);
        second = new Application(cluster, "second", TIMEOUT);
        third = new Application(cluster, "third", TIMEOUT);
    }

    <T> T await(Mono<T> call) {
        return cluster.drive(call).blockOptional().orElseThrow();
    }

    void run(Publisher<?> call) {
        cluster.drive(Flux.from(call)).blockLast();
    }

    <T> StepVerifier.FirstStep<T> verify(Publisher<T> call) {
        return StepVerifier.create(cluster.drive(Flux.from(call)));
    }

    /** Subscribes, and lets the cluster get the first command. The list grows with the values. */
    <T> List<T> inBackground(Publisher<T> call) {
        List<T> values = new ArrayList<>();
        Flux.from(call).subscribe(values::add);
        settle();
        return values;
    }

    void settle() {
        cluster.advance(Duration.ofMillis(200));
    }

    Mono<Long> after(Duration delay) {
        return Mono.delay(delay, cluster.scheduler());
    }

    Duration timeOf(Publisher<?> call) {
        Duration start = cluster.elapsed();
        run(call);
        return cluster.elapsed().minus(start);
    }
}
