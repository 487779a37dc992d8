/**
 * Replicated services that keep their state in sorted tables. You declare the tables and write a handler for each
 * command and query; the library provides transactions, serialization and snapshots. Begin with these types:
 *
 * <ul>
 *   <li>{@link io.github.reactiveraft.tables.Service} defines a service. Its description has an example.
 *   <li>{@link io.github.reactiveraft.tables.Table} declares a table and its indexes.
 *   <li>{@link io.github.reactiveraft.tables.Transaction} lets the handler of a command read and write tables.
 *   <li>{@link io.github.reactiveraft.tables.View} lets the handler of a query read them.
 *   <li>{@link io.github.reactiveraft.tables.ServiceClient} submits commands, runs queries and follows changes.
 *   <li>{@link io.github.reactiveraft.tables.Refusal} is what a handler throws to refuse a request.
 * </ul>
 *
 * <p>For a state machine whose state is one record, see {@link io.github.reactiveraft.tables.RecordMachine}.
 */
@SuppressWarnings("module")
open module io.github.reactiveraft.tables {
    requires transitive io.github.reactiveraft.api;
    requires org.pcollections;
    requires org.slf4j;
    requires tools.jackson.core;

    exports io.github.reactiveraft.tables;
    exports io.github.reactiveraft.tables.internal.client to
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.tables.internal.json to
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.tables.internal.machine to
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.tables.internal.protocol to
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.tables.internal.records to
            io.github.reactiveraft.spring;
    exports io.github.reactiveraft.tables.internal.store to
            io.github.reactiveraft.recipes,
            io.github.reactiveraft.rocksdb;
    exports io.github.reactiveraft.tables.internal.value to
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
}
