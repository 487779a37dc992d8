/**
 * Runs Raft nodes, stores their logs in files, and saves and restores backups. Begin with these types:
 *
 * <ul>
 *   <li>{@link io.github.reactiveraft.core.RaftServer} configures and starts a node.
 *   <li>{@link io.github.reactiveraft.core.HostServer} configures and starts a host, which runs many Raft groups in one
 *       process.
 *   <li>{@link io.github.reactiveraft.core.Backups} saves, verifies and restores backup files.
 *   <li>{@link io.github.reactiveraft.core.storage.RaftStorage} creates a node's storage, if you need other
 *       {@link io.github.reactiveraft.core.storage.StorageSettings} than the defaults.
 * </ul>
 */
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"})
open module io.github.reactiveraft.core {
    requires transitive io.github.reactiveraft.api;
    requires org.slf4j;

    exports io.github.reactiveraft.core;
    exports io.github.reactiveraft.core.backup;
    exports io.github.reactiveraft.core.runtime;
    exports io.github.reactiveraft.core.storage;
    exports io.github.reactiveraft.core.backup.internal.file to
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.core.protocol to
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.core.replicated to
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.core.runtime.internal.group to
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.core.runtime.internal.leadership to
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.core.runtime.internal.log to
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.core.internal.files to
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.core.storage.internal.journal to
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.core.storage.internal.log to
            io.github.reactiveraft.test;
    exports io.github.reactiveraft.core.storage.internal.recovery to
            io.github.reactiveraft.test;
}
