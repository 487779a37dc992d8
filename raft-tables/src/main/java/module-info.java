/** Services of typed commands and queries over replicated, sorted tables. */
@SuppressWarnings("module")
open module io.github.reactiveraft.tables {
    requires transitive io.github.reactiveraft.api;
    requires org.pcollections;
    requires org.slf4j;
    requires tools.jackson.core;

    exports io.github.reactiveraft.tables;
    exports io.github.reactiveraft.tables.internal.client to
            io.github.reactiveraft.spring;
    exports io.github.reactiveraft.tables.internal.json to
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.tables.internal.machine to
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.tables.internal.protocol to
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.tables.internal.store to
            io.github.reactiveraft.recipes,
            io.github.reactiveraft.rocksdb;
    exports io.github.reactiveraft.tables.internal.value to
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
}
