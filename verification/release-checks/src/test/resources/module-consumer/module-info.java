module tally {
    requires io.github.reactiveraft.core;
    requires io.github.reactiveraft.tables;
    requires io.github.reactiveraft.transport.rsocket;

    opens tally to io.github.reactiveraft.tables;
}
