package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.Recipes;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class ShutdownTest extends ApplicationFixture {

    /** Its request takes a lock for good, and does its work only when the shutdown has begun. */
    @RestController
    static class Slow {
        private final CompletableFuture<Lease> locked = new CompletableFuture<>();
        private final CompletableFuture<ContextClosedEvent> closing = new CompletableFuture<>();
        private final Recipes recipes;

        Slow(Recipes recipes) {
            this.recipes = recipes;
        }

        @EventListener
        void on(ContextClosedEvent event) {
            closing.complete(event);
        }

        @PostMapping("/slow")
        Mono<String> slow() {
            return recipes.lock("job").acquire().doOnNext(locked::complete).flatMap(lease -> Mono.fromFuture(closing)
                    .thenMany(Flux.range(0, 30)
                            .concatMap(n -> recipes.counter("work").add(1)))
                    .last()
                    .map(count -> count + " done, held: " + lease.isHeld()));
        }
    }

    @Test
    void requestsEndThenLocksAreGivenBackThenTheLeaderHandsOver() {
        var n2 = start(node(2, 3));
        start(node(3, 3));
        var n1 = start(
                node(1, 3) + " raft.recipes.session-timeout=1h raft.timing.election-timeout-max=5s",
                Everything.class,
                Slow.class);
        RaftNode<?, ?, ?> leader = nodeOf(n1);
        await().atMost(LIMIT).until(() -> leader.health().isReady());
        leader.transferLeadership(leader.id()).block(LIMIT);
        Mono<String> response = http(n1, "POST", "/slow");
        assertThat(n1.getBean(Slow.class).locked).succeedsWithin(LIMIT);
        var successor = leader.leaders()
                .flatMap(change -> Mono.justOrEmpty(change.leader()))
                .any(id -> !id.equals(leader.id()))
                .toFuture();

        assertThat(n1.getBeanFactory().getDependentBeans("raftClient")).contains("raftRecipes");

        n1.close();

        assertThat(leader.status().hasEnded()).isTrue();
        assertThat(successor).isCompletedWithValue(true);
        assertThat(response.block(LIMIT)).isEqualTo("200 30 done, held: true");
        assertThat(n2.getBean(Recipes.class).lock("job").tryAcquire().block(LIMIT))
                .isNotNull();
        // While there is a quorum to end its session.
        n2.close();
    }
}
