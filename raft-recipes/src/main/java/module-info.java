/** Locks, leader election, maps, queues and more, and adapters for libraries that need them. */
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
