/**
 * Distributed locks, leader election, maps, queues and more, with adapters for ShedLock, Bucket4j and Spring
 * Integration. Begin with these types:
 *
 * <ul>
 *   <li>{@link io.github.reactiveraft.recipes.Recipes} is the entry point, from which a client gets every recipe.
 *   <li>{@link io.github.reactiveraft.recipes.RecipeMachine} is the state machine that the members of the cluster run.
 *   <li>{@link io.github.reactiveraft.recipes.FencedLock} runs work under a distributed lock.
 *   <li>{@link io.github.reactiveraft.recipes.LeaderLatch} elects one of your processes.
 *   <li>{@link io.github.reactiveraft.recipes.ReplicatedMap} is a map with versions, expiry and watches.
 *   <li>{@link io.github.reactiveraft.recipes.DelayedQueue} delivers each item at least once.
 * </ul>
 */
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"})
open module io.github.reactiveraft.recipes {
    requires transitive io.github.reactiveraft.core;
    requires transitive io.github.reactiveraft.transport.rsocket;
    requires io.github.reactiveraft.tables;
    requires org.pcollections;
    requires org.slf4j;

    // An application that uses an adapter requires its library.
    requires static io.github.bucket4j.core;
    requires static net.javacrumbs.shedlock.core;
    requires static spring.core;
    requires static spring.integration.core;
    requires static spring.tx;

    exports io.github.reactiveraft.recipes;
    exports io.github.reactiveraft.recipes.bucket4j;
    exports io.github.reactiveraft.recipes.shedlock;
    exports io.github.reactiveraft.recipes.spring;
    exports io.github.reactiveraft.recipes.internal to
            io.github.reactiveraft.spring;
}
