/**
 * Tests state machines and services on a simulated cluster in virtual time, and provides contract tests for state
 * machines, storages and transports. Begin with these types:
 *
 * <ul>
 *   <li>{@link io.github.reactiveraft.test.RaftCluster} runs a state machine on simulated nodes, and injects faults.
 *   <li>{@link io.github.reactiveraft.test.Seeds} repeats a JUnit test with different random schedules.
 *   <li>{@link io.github.reactiveraft.test.RaftClusters} is the parameter from which such a test creates its clusters.
 *   <li>{@link io.github.reactiveraft.test.ServiceTester} tests the handlers of a service without a cluster.
 *   <li>{@link io.github.reactiveraft.test.contract.StateMachineContract} checks that a state machine is deterministic,
 *       and that its codecs and snapshots lose nothing.
 * </ul>
 */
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
