/**
 * Keeps the tables of services and recipes on disk, in RocksDB. Most applications only add this module and set
 * {@code store=rocksdb}. To configure the store in code, begin with
 * {@link io.github.reactiveraft.rocksdb.RocksDbStore}.
 */
@SuppressWarnings("requires-automatic")
open module io.github.reactiveraft.rocksdb {
    requires transitive io.github.reactiveraft.api;
    requires io.github.reactiveraft.tables;
    requires org.slf4j;
    requires rocksdbjni;

    exports io.github.reactiveraft.rocksdb;
}
