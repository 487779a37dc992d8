module tally {
    requires io.github.reactiveraft.core;
    requires io.github.reactiveraft.transport.rsocket;
}
