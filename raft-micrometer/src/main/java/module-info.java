/** Meters and observations of a node, for Micrometer. */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
open module io.github.reactiveraft.micrometer {
    requires transitive io.github.reactiveraft.api;
    // The starter brings this module also to applications without Micrometer.
    requires static micrometer.core;
    requires static micrometer.observation;
    requires static io.github.reactiveraft.tables;
    requires static io.github.reactiveraft.transport.rsocket;

    exports io.github.reactiveraft.micrometer;
}
