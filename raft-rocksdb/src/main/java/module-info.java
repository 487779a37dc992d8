/**
 * Keeps the tables of services and recipes on disk, in RocksDB. Most applications only add this module and set
 * {@code store=rocksdb}. To configure the store in code, begin with
 * {@link io.github.reactiveraft.rocksdb.RocksDbStore}.
 */
@SuppressWarnings("NotJavadoc")
open module io.github.reactiveraft.rocksdb {
    requires transitive io.github.reactiveraft.api;
    requires io.github.reactiveraft.tables;
    requires org.slf4j;
    // The jar of RocksDB declares no module name, so none can be required safely. This module reads it all the same:
    // Reactor is an automatic module, and whoever reads one of those reads all.

    exports io.github.reactiveraft.rocksdb;
}
