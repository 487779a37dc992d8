/**
 * Configures a node or a host from named settings, as in a properties file. Begin with
 * {@link io.github.reactiveraft.config.NodeConfig}, which turns such settings into a {@code RaftServer} or a
 * {@code HostServer} that is ready to start.
 */
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"})
open module io.github.reactiveraft.config {
    requires transitive io.github.reactiveraft.core;
    requires transitive io.github.reactiveraft.transport.rsocket;
    requires org.slf4j;
    requires static io.github.reactiveraft.rocksdb;

    exports io.github.reactiveraft.config;
    exports io.github.reactiveraft.config.internal to
            io.github.reactiveraft.spring;
}
