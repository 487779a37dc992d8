package io.github.reactiveraft.rocksdb;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.tables.internal.store.KeyValueStore;
import io.github.reactiveraft.tables.internal.store.RowCache;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.rocksdb.Checkpoint;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** An open RocksDB. It has no write-ahead log, because the node's log is replayed after its last checkpoint. */
final class Database extends DatabaseReader implements KeyValueStore {

    private static final Logger LOG = LoggerFactory.getLogger(Database.class);

    private final DatabaseOptions options;

    /** A handler may still be reading when the database is closed. */
    private final Set<DatabaseReader> frozen = ConcurrentHashMap.newKeySet();

    private final WriteOptions writes = new WriteOptions().setDisableWAL(true);

    private final KeyEraser eraser;

    private Database(RocksDB db, Path directory, DatabaseOptions options, RowCache cache) {
        super(db, directory, cache, new RangeCompactor(), null);
        this.options = options;
        this.eraser = new KeyEraser(db, directory, writes);
        options.onError(message ->
                new Thread(() -> whileOpen(open -> stopIfBroken(open, message)), "raft-rocksdb-error").start());
    }

    /**
     * RocksDB repeats a compaction that has no room for ever, and lets writes and checkpoints wait for it. This ends
     * their wait, so that the node stops and says why.
     */
    private void stopIfBroken(RocksDB db, String message) {
        RocksDBException cause = new RocksDBException(message);
        try {
            if (db.getLongProperty("rocksdb.background-errors") == 0) {
                return;
            }
        } catch (RocksDBException unknown) {
            cause.addSuppressed(unknown);
        }
        LOG.error("{}", failed(cause).getMessage());
        db.cancelAllBackgroundWork(false);
    }

    /**
     * Needs {@link NativeLibrary#load} first, which also reports missing classes. Creates a database only in an empty
     * directory, so that the files of another store never pass for an empty state.
     */
    static Database open(Path directory, StoreMemory memory, boolean isReadOnly) throws IOException {
        if (!directory.toString().codePoints().allMatch(Character::isBmpCodePoint)) {
            throw new StorageException(
                    StorageException.Reason.IO,
                    "RocksDB cannot open " + directory
                            + ", because of a character such as an emoji: rename the directory",
                    null);
        }

        boolean isNew;
        try (Stream<Path> files = Files.list(directory)) {
            isNew = files.findAny().isEmpty();
        }
        if (!isNew && !Files.exists(directory.resolve("CURRENT"))) {
            throw new IllegalStateException(
                    "The snapshot has no files of RocksDB: it was written by another state machine");
        }
        DatabaseOptions options = new DatabaseOptions(memory, isNew);
        try {
            String path = directory.toString();
            RocksDB db =
                    isReadOnly ? RocksDB.openReadOnly(options.options(), path) : RocksDB.open(options.options(), path);
            options.share.use(isReadOnly ? null : db);
            return new Database(db, directory, options, new RowCache(options.share.rowCacheBytes));
        } catch (RocksDBException e) {
            options.close();
            throw typed(directory, e);
        }
    }

    /** Opens a checkpoint to read each block once, which needs next to no cache. */
    static Database read(Path checkpoint) throws IOException {
        return open(checkpoint, new StoreMemory(2 << 20, false), true);
    }

    @Override
    public void put(byte[] key, byte[] value) {
        try {
            db().put(writes, key, value);
            cache.written(key, value);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    @Override
    public void remove(byte[] key) {
        try {
            db().delete(writes, key);
            cache.written(key, null);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /** The present content, until the reader is closed. */
    DatabaseReader freeze() {
        DatabaseReader reader = new DatabaseReader(db(), directory, cache, compactor, db().getSnapshot()) {
            @Override
            void close() {
                super.close();
                frozen.remove(this);
            }
        };
        frozen.add(reader);
        return reader;
    }

    /** Writes to files what is only in memory. */
    void flush() {
        try (FlushOptions atOnce = new FlushOptions()) {
            db().flush(atOnce.setAllowWriteStall(true));
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /** Begins to rid the files of what was removed or overwritten so far. */
    Mono<Void> eraseRemoved() {
        return eraser.begin(List.copyOf(frozen));
    }

    void checkpoint(Path target) throws IOException {
        flush();
        // RocksDB makes the directory itself.
        Files.delete(target);
        try (Checkpoint checkpoint = Checkpoint.create(db())) {
            checkpoint.createCheckpoint(target.toString());
        } catch (RocksDBException e) {
            throw ifSound(typed(directory, e));
        }
        try (DirectoryStream<Path> unneeded = Files.newDirectoryStream(target, "{*.log,OPTIONS-*}")) {
            for (Path file : unneeded) {
                Files.delete(file);
            }
        }
    }

    @Override
    void close() {
        RocksDB open = db();
        frozen.forEach(DatabaseReader::close);
        super.close();
        eraser.close();
        compactor.close(open);
        options.share.use(null);
        open.close();
        writes.close();
        options.close();
    }
}
