module tally {
    requires io.github.reactiveraft.api;
    requires io.github.reactiveraft.core;
    requires io.github.reactiveraft.transport.rsocket;
    requires org.reactivestreams;
    requires reactor.core;
}
