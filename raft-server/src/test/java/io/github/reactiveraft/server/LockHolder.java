package io.github.reactiveraft.server;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.time.Duration;

/** A process that takes a lock, prints its token, and holds it until it is killed. */
final class LockHolder {

    static final String LOCK = "report";
    static final Duration SESSION_TIMEOUT = Duration.ofSeconds(3);

    private LockHolder() {}

    public static void main(String[] seeds) {
        Recipes.over(connect(seeds), SESSION_TIMEOUT)
                .lock(LOCK)
                .acquire()
                .doOnNext(lease -> System.out.println("token " + lease.token()))
                .flatMap(Lease::lost)
                .block();
    }

    /** The client has the timeout to wait for members that are still starting. */
    static RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> connect(String... seeds) {
        return RSocketRaftClient.of(new RecipeMachine(), "recipes")
                .seeds(seeds)
                .timeout(Duration.ofMinutes(1))
                .connect()
                .blockOptional()
                .orElseThrow();
    }
}
