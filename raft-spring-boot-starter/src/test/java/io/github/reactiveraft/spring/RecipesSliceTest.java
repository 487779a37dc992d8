package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.internal.BlockingWait;
import io.github.reactiveraft.test.RaftCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.ContextConfiguration;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

@RaftTest
@ContextConfiguration(classes = Reports.class)
class RecipesSliceTest {

    @Test
    void blockingCodeNeedsNoDriving(@Autowired Recipes recipes, @Autowired RaftCluster<?, ?, ?> cluster) {
        Lease first = recipes.lock("job").acquire().blockOptional().orElseThrow();
        Mono.delay(Duration.ofSeconds(20), cluster.scheduler())
                .then(first.release())
                .subscribe();
        cluster.crash(cluster.leader());

        // As the adapters wait.
        Lease second = BlockingWait.await(recipes.lock("job").acquire()).orElseThrow();

        assertThat(second.isHeld()).isTrue();
        assertThat(cluster.elapsed()).isGreaterThan(Duration.ofSeconds(20));
    }

    @Test
    void recipesRunInVirtualTime(@Autowired Reports reports, @Autowired RaftCluster<?, ?, ?> cluster) {
        Mono<Long> work = Mono.delay(Duration.ofSeconds(15), cluster.scheduler());
        cluster.crash(cluster.leader());

        StepVerifier.create(Mono.when(reports.oneAtATime(work), reports.oneAtATime(work)))
                .verifyComplete();

        assertThat(cluster.elapsed()).isGreaterThan(Duration.ofSeconds(30));
    }
}
