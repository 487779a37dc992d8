package io.github.reactiveraft.config;

import static io.github.reactiveraft.config.internal.Setting.STORE;
import static io.github.reactiveraft.config.internal.Setting.STORE_MEMORY;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.config.internal.SettingValues;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.ReplicaStore;
import io.github.reactiveraft.rocksdb.RocksDbStore;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where a state machine keeps its rows. The module for RocksDB is optional. */
record StoreSettings(SettingValues values) {

    private static final Logger LOG = LoggerFactory.getLogger(StoreSettings.class);

    boolean isOnDisk() {
        return values.parsed(STORE, text -> switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "heap" -> false;
            case "rocksdb" -> true;
            default -> throw new IllegalArgumentException("'" + text + "' is no store: write heap or rocksdb");
        });
    }

    /** A member on the heap gets a codec if it can, so that it reads the snapshots of members on disk. */
    ReplicaStore store(NodeId node, boolean isOfHost) {
        boolean isOnDisk = isOnDisk();
        RocksDbStore defaults;
        try {
            defaults = RocksDbStore.defaults();
        } catch (NoClassDefFoundError missing) {
            if (isOnDisk) {
                throw new IllegalArgumentException(
                        values.label(STORE) + " is rocksdb, but this program lacks that store: add the dependency"
                                + " io.github.reactiveraft:raft-rocksdb, and on the module path, require its module",
                        missing);
            }
            return RaftServer::of;
        }
        RocksDbStore own = values.checked(() -> defaults.memory(values.number(STORE_MEMORY)), STORE_MEMORY);
        RocksDbStore store = isOfHost ? own.shared() : own;
        if (isOnDisk) {
            LOG.info("node={} store=rocksdb store-memory={}", node, values.text(STORE_MEMORY));
        }
        return new ReplicaStore() {
            @Override
            public <C, Q, R> RaftServer<C, Q, R> server(StateMachine<C, Q, R> machine, RaftSettings settings) {
                boolean isSupported = RocksDbStore.supports(machine);
                // On a host, the other kinds keep their state in their own way.
                if (isOnDisk && (isSupported || !isOfHost)) {
                    return RaftServer.of(values.checked(() -> store.onDisk(machine), STORE), settings);
                }
                RaftServer<C, Q, R> onHeap = RaftServer.of(machine, settings);
                return isSupported ? onHeap.checkpointCodec(store.checkpointCodec(machine)) : onHeap;
            }
        };
    }
}
