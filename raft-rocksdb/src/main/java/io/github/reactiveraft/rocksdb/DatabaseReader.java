package io.github.reactiveraft.rocksdb;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.KeyValues;
import io.github.reactiveraft.tables.internal.store.PullIterator;
import io.github.reactiveraft.tables.internal.store.RowCache;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;

/** Reads a database, as it is or as it was at one moment, and remembers if that has failed. */
class DatabaseReader implements KeyValues {

    private static final int MAX_PAGE_COUNT = 1_024;
    private static final int MAX_PAGE_BYTES = 256 * 1024;

    final Path directory;
    final RowCache cache;
    final RangeCompactor compactor;
    private final RocksDB db;
    private final @Nullable Snapshot moment;
    private final long version;
    private final ReadOptions reads;
    private volatile @Nullable StorageException failure;

    /** A parallel stream can outlive its handler, and closing the database under it could crash the JVM. */
    private final StampedLock inUse = new StampedLock();

    private volatile boolean isClosed;

    DatabaseReader(RocksDB db, Path directory, RowCache cache, RangeCompactor compactor, @Nullable Snapshot moment) {
        this.compactor = compactor;
        this.db = db;
        this.directory = directory;
        this.cache = cache;
        this.moment = moment;
        this.version = moment == null ? RowCache.LATEST : cache.version();
        this.reads = new ReadOptions().setSnapshot(moment);
    }

    /** A call with a closed handle would crash the JVM, as from a stream that a handler has kept. */
    final RocksDB db() {
        if (isClosed) {
            throw new IllegalStateException("Rows can be read only during the call of their handler");
        }
        return db;
    }

    final boolean isClosed() {
        return isClosed;
    }

    /** Returns the result, unless the database has failed before. */
    final <T> T ifSound(T result) {
        StorageException known = failure;
        if (known != null) {
            throw known;
        }
        return result;
    }

    /** Returns the first failure, of which later ones are only consequences. */
    final StorageException failed(RocksDBException cause) {
        StorageException first = Objects.requireNonNullElse(failure, typed(directory, cause));
        failure = first;
        return first;
    }

    /** Does nothing if it is closed; from any thread. */
    final void whileOpen(Consumer<RocksDB> work) {
        long stamp = inUse.readLock();
        try {
            if (!isClosed) {
                work.accept(db);
            }
        } finally {
            inUse.unlockRead(stamp);
        }
    }

    static StorageException typed(Path directory, RocksDBException cause) {
        Status status = cause.getStatus();
        // Some errors, and all of background work, come only as text.
        String text = String.valueOf(cause.getMessage());
        String what = "The store in " + directory;
        if ((status != null && status.getCode() == Status.Code.Corruption) || text.contains("Corruption: ")) {
            return new StorageException(
                    StorageException.Reason.CORRUPT,
                    what + " is damaged: " + cause.getMessage()
                            + ". Check the device and restart the node, which then checks and repairs its files. If this error"
                            + " returns and the other members have a leader, move the data directory aside and re-add the node",
                    cause);
        }
        return (status != null && status.getSubCode() == Status.SubCode.NoSpace) || text.contains("No space left")
                ? new StorageException(
                        StorageException.Reason.FULL,
                        what + " has no room: " + cause.getMessage()
                                + ". Free some space or enlarge the disk; nothing is lost",
                        cause)
                : new StorageException(
                        StorageException.Reason.IO,
                        what + " has failed: " + cause.getMessage()
                                + ". Check free space, the limit of open files and the device; nothing is lost",
                        cause);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        long stamp = inUse.readLock();
        try {
            RocksDB open = db();
            byte[] cached = cache.get(key, version);
            if (cached != null) {
                return cached;
            }
            long seen = Math.min(version, cache.version());
            byte[] value = open.get(reads, key);
            if (value != null) {
                cache.read(key, value, seen);
            }
            return value;
        } catch (RocksDBException e) {
            throw failed(e);
        } finally {
            inUse.unlockRead(stamp);
        }
    }

    @Override
    public Iterator<Map.Entry<byte[], byte[]>> scan(KeyRange range, boolean isDescending) {
        return new Pages(range, isDescending);
    }

    /** From any thread, and more than once. */
    void close() {
        long stamp = inUse.writeLock();
        try {
            if (!isClosed && moment != null) {
                db.releaseSnapshot(moment);
            }
            isClosed = true;
            reads.close();
        } finally {
            inUse.unlockWrite(stamp);
        }
    }

    /** Pages grow from one entry, because many scans want only the first. */
    private final class Pages extends PullIterator<Map.Entry<byte[], byte[]>> {

        private final Deque<Map.Entry<byte[], byte[]>> page = new ArrayDeque<>();
        private final boolean isDescending;
        private @Nullable KeyRange rest;
        private int count = 1;
        private boolean isSlow;

        Pages(KeyRange range, boolean isDescending) {
            this.rest = range;
            this.isDescending = isDescending;
        }

        @Override
        protected Map.@Nullable Entry<byte[], byte[]> pull() {
            if (page.isEmpty() && rest != null && rest.contains(rest.from())) {
                KeyRange wanted = rest;
                rest = read(wanted, RangeCompactor.MANY_REMOVED);
                if (isSlow) {
                    page.clear();
                    rest = read(wanted, 0);
                    isSlow = false;
                    byte[] reached = rest == null ? null : page.getLast().getKey();
                    byte[] end = wanted.before().orElse(null);
                    whileOpen(open -> compactor.slowScan(
                            open,
                            isDescending && reached != null ? reached : wanted.from(),
                            isDescending || reached == null ? end : reached));
                }
                count = Math.min(MAX_PAGE_COUNT, 8 * count);
            }
            return page.poll();
        }

        /**
         * Returns what is left of the range, or null.
         *
         * @param maxRemoved it gives up after stepping over so many keys at once; 0 for no limit
         */
        private @Nullable KeyRange read(KeyRange range, int maxRemoved) {
            long stamp = inUse.readLock();
            try (Slice from = new Slice(range.from());
                    Slice before = range.before().map(Slice::new).orElse(null);
                    ReadOptions options = new ReadOptions();
                    RocksIterator entries =
                            db().newIterator(bounded(options.setMaxSkippableInternalKeys(maxRemoved), from, before))) {
                if (isDescending) {
                    entries.seekToLast();
                } else {
                    entries.seekToFirst();
                }
                for (long byteCount = 0; entries.isValid(); step(entries)) {
                    byte[] key = entries.key();
                    byte[] value = entries.value();
                    page.add(Map.entry(key, value));
                    byteCount += key.length + value.length;
                    if (page.size() == count || byteCount >= MAX_PAGE_BYTES) {
                        return isDescending ? range.before(key) : range.after(key);
                    }
                }
                // An iterator that has failed looks like one at its end.
                entries.status();
                return null;
            } catch (RocksDBException e) {
                if (maxRemoved > 0 && e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete) {
                    isSlow = true;
                    return null;
                }
                throw failed(e);
            } finally {
                inUse.unlockRead(stamp);
            }
        }

        /** A long scan does not push other rows out of the cache. */
        private ReadOptions bounded(ReadOptions options, Slice from, @Nullable Slice before) {
            options.setSnapshot(moment).setFillCache(count < MAX_PAGE_COUNT).setIterateLowerBound(from);
            return before == null ? options : options.setIterateUpperBound(before);
        }

        private void step(RocksIterator entries) {
            if (isDescending) {
                entries.prev();
            } else {
                entries.next();
            }
        }
    }
}
