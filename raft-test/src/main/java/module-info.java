/** Runs a cluster in virtual time, and has the contract tests for state machines, storages and transports. */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
open module io.github.reactiveraft.test {
    requires transitive io.github.reactiveraft.core;
    requires transitive io.github.reactiveraft.tables;
    requires transitive org.junit.jupiter.api;
    requires transitive reactor.test;
    requires org.slf4j;
    requires tools.jackson.core;
    requires static ch.qos.logback.classic;
    requires static ch.qos.logback.core;

    exports io.github.reactiveraft.test;
    exports io.github.reactiveraft.test.contract;
    exports io.github.reactiveraft.test.disk;
    exports io.github.reactiveraft.test.history;
    exports io.github.reactiveraft.test.sim;
}
