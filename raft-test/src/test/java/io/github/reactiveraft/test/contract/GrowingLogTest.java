package io.github.reactiveraft.test.contract;

import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.disk.CrashDisk;

/** The storage of a group on a host, whose segments start small. */
class GrowingLogTest implements LogStorageContract, SnapshotStorageContract {
    private final CrashDisk disk = new CrashDisk();

    @Override
    public LogStorage storage() {
        return RaftStorage.on(disk).with(new StorageSettings(8192)).growingLog();
    }
}
