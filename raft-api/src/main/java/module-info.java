/**
 * The interfaces that an application uses to write a replicated state machine and to call it. Begin with these types:
 *
 * <ul>
 *   <li>{@link io.github.reactiveraft.api.StateMachine} holds your state, and the code that changes and reads it.
 *   <li>{@link io.github.reactiveraft.api.RaftClient} submits commands, reads the state and watches its changes.
 *   <li>{@link io.github.reactiveraft.api.RaftNode} is a running member of a cluster, and also a client. You start one
 *       with {@code RaftServer}, from the module {@code raft-core}.
 *   <li>{@link io.github.reactiveraft.api.RaftSettings} configures a node.
 *   <li>{@link io.github.reactiveraft.api.RaftException} says why a call failed, and whether you can retry it.
 *   <li>{@link io.github.reactiveraft.api.RaftAdmin} changes the members and takes backups.
 * </ul>
 *
 * <p>If Raft is new to you, first read the terms in the description of {@link io.github.reactiveraft.api}.
 *
 * <p>The package {@link io.github.reactiveraft.api.host} is for running many Raft groups in one process. You need the
 * packages {@code spi} and {@code model} only to write your own transport or storage.
 *
 * <p>All modules of the library are open modules, because test runners put the test kit on the class path, and it needs
 * their internal packages. So only the compiler keeps applications out of the packages that are not exported.
 */
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"})
open module io.github.reactiveraft.api {
    requires transitive org.jspecify;
    requires transitive org.reactivestreams;
    requires transitive reactor.core;

    exports io.github.reactiveraft.api;
    exports io.github.reactiveraft.api.host;
    exports io.github.reactiveraft.api.model;
    exports io.github.reactiveraft.api.spi;
    exports io.github.reactiveraft.api.host.internal to
            io.github.reactiveraft.core,
            io.github.reactiveraft.transport.rsocket,
            io.github.reactiveraft.micrometer,
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.api.internal to
            io.github.reactiveraft.core,
            io.github.reactiveraft.transport.rsocket,
            io.github.reactiveraft.tables,
            io.github.reactiveraft.rocksdb,
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.api.internal.compat to
            io.github.reactiveraft.core,
            io.github.reactiveraft.transport.rsocket,
            io.github.reactiveraft.tables;
    exports io.github.reactiveraft.api.session to
            io.github.reactiveraft.core,
            io.github.reactiveraft.transport.rsocket,
            io.github.reactiveraft.tables,
            io.github.reactiveraft.recipes,
            io.github.reactiveraft.micrometer,
            io.github.reactiveraft.spring,
            io.github.reactiveraft.test;
}
