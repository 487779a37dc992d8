package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.Recipes;
import jakarta.annotation.PreDestroy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** Parents, children and successors in one JVM. */
@Tag("slow")
class SeveralContextsTest extends ApplicationFixture {

    /** The management port has a context of its own, a child of the application's. */
    private static final String WITH_MANAGEMENT = " management.server.port=0 management.server.address=127.0.0.1"
            + " management.endpoint.health.group.readiness.additional-path=server:/readyz"
            + " management.endpoint.health.show-components=always";

    /** It finishes its work when it is destroyed. */
    static class Worker {
        private Runnable rest = () -> {};

        @PreDestroy
        void finish() {
            rest.run();
        }
    }

    private static Lease lock(ApplicationContext context) {
        return context.getBean(Recipes.class)
                .lock("job")
                .tryAcquire()
                .blockOptional(LIMIT)
                .orElseThrow();
    }

    @Test
    void childSharesTheNodeOfItsParentAndEndsNothingWhenItCloses() {
        var parent = start(node(1, 1));
        var map = parent.getBean(Recipes.class).map("m", Codec.utf8());
        var change = map.watch().next().toFuture();
        var child = startChild(parent, node(1, 1) + WITH_MANAGEMENT, Everything.class);
        Lease lease = lock(child);
        assertThat(nodeOf(child)).isSameAs(nodeOf(parent));
        assertThat(get(child, "/readyz")).contains("\"raft\"");

        child.close();

        map.put("a", "1").block(LIMIT);
        assertThat(change).succeedsWithin(LIMIT);
        assertThat(lease.isHeld()).isTrue();
    }

    @Test
    void sessionOfAParentOutlivesTheWorkOfItsChildAndASuccessorGetsTheLock() {
        var parent = start(node(1, 1) + " raft.recipes.session-timeout=1h");
        var child = startChild(parent, node(1, 1) + " raft.recipes.session-timeout=1h", Worker.class);
        Lease lease = lock(parent);
        boolean[] wasHeld = {false};
        child.getBean(Worker.class).rest = () -> wasHeld[0] = lease.isHeld();

        parent.close();

        assertThat(wasHeld).containsExactly(true);
        assertThat(lock(start(node(1, 1))).token()).isGreaterThan(lease.token());
    }

    @Test
    void childOfAnotherClusterTakesItsLocksThere() {
        var other = start(node(2, 2) + " raft.members=n2=" + address(2));
        var parent = start(node(1, 1));
        var child = startChild(parent, "raft.seeds=" + address(2) + " raft.node= raft.members= raft.directory=");
        Lease ofParent = lock(parent);

        lock(child);

        assertThat(other.getBean(Recipes.class).lock("job").tryAcquire().blockOptional(LIMIT))
                .isEmpty();
        child.close();
        assertThat(ofParent.isHeld()).isTrue();
    }

    @Test
    void childWithItsOwnNodeDoesNotUseTheRecipesClusterOfItsParent() {
        start(node(2, 2) + " raft.members=n2=" + address(2));
        var parent = start(node(1, 1) + " raft.recipes.seeds=" + address(2), Total.class);
        var child = startChild(parent, node(3, 3) + " raft.members=n3=" + address(3) + " raft.recipes.seeds=");

        assertThat(lock(parent).isHeld()).isTrue();
        assertThat(lock(child).isHeld()).isTrue();
    }

    static class OwnRecipes {
        @Bean
        Recipes own(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
            return Recipes.over(client);
        }
    }

    @Test
    void recipesThatTheApplicationDeclaresInAParentServeEveryChild() {
        var parent = start(node(1, 1), OwnRecipes.class);
        var child = startChild(parent, "raft.seeds=" + address(1) + " raft.node= raft.members= raft.directory=");

        assertThat(child.getBean(Recipes.class)).isSameAs(parent.getBean(Recipes.class));
    }
}
