/**
 * Connects members and remote clients with RSocket over TCP, with or without TLS. Begin with these types:
 *
 * <ul>
 *   <li>{@link io.github.reactiveraft.transport.rsocket.RSocketRaftTransport} is the transport that you give to a node.
 *   <li>{@link io.github.reactiveraft.transport.rsocket.RSocketRaftClient} connects to a cluster from another process.
 *   <li>{@link io.github.reactiveraft.transport.rsocket.Tls} provides the keys and certificates for both.
 *   <li>{@link io.github.reactiveraft.transport.rsocket.Authenticator} identifies clients by their bearer tokens.
 *   <li>{@link io.github.reactiveraft.transport.rsocket.Authorizer} decides what each client may do.
 * </ul>
 */
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"})
open module io.github.reactiveraft.transport.rsocket {
    requires transitive io.github.reactiveraft.api;
    requires transitive reactor.netty.core;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.resolver;
    requires io.netty.transport;
    requires io.netty.transport.classes.epoll;
    requires java.management;
    requires java.naming;
    requires org.slf4j;
    requires rsocket.core;

    // Reactor Netty and Netty 4.1 need these, but cannot say so, because they are automatic modules.
    requires io.netty.handler.proxy;
    requires io.netty.resolver.dns;
    requires jdk.unsupported;

    exports io.github.reactiveraft.transport.rsocket;
    exports io.github.reactiveraft.transport.rsocket.internal to
            io.github.reactiveraft.config,
            io.github.reactiveraft.spring;
    exports io.github.reactiveraft.transport.rsocket.internal.connection to
            io.github.reactiveraft.spring;
}
