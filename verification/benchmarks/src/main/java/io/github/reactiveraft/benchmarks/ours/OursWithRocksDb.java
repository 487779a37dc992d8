package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.rocksdb.RocksDbStore;
import io.github.reactiveraft.tables.ServiceMessage;

/** The same key-value store with its rows in RocksDB. */
final class OursWithRocksDb extends OursWithTables {

    @Override
    StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine() {
        return RocksDbStore.defaults().onDisk(super.machine());
    }
}
