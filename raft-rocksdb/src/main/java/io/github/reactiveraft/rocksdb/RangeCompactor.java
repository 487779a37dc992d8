package io.github.reactiveraft.rocksdb;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a range in the background after a scan had to step over many removed keys in it. RocksDB itself would wait
 * until enough else has been written, and each scan would cost as much until then. For any thread.
 */
final class RangeCompactor {

    private static final Logger LOG = LoggerFactory.getLogger(RangeCompactor.class);

    /** A scan steps over so many in about a millisecond. */
    static final int MANY_REMOVED = 4_096;

    /** A compaction flushes and rewrites whole files, so several scans have to ask for it. */
    private static final int SCANS_PER_COMPACTION = 4;

    private final CompactRangeOptions options = new CompactRangeOptions().setExclusiveManualCompaction(false);
    private final AtomicInteger slowScanCount = new AtomicInteger();
    private final Semaphore idle = new Semaphore(1);

    void slowScan(RocksDB db, byte[] from, byte @Nullable [] upTo) {
        if (slowScanCount.incrementAndGet() % SCANS_PER_COMPACTION == 0 && idle.tryAcquire()) {
            Thread thread = new Thread(() -> compact(db, from, upTo), "raft-rocksdb-compact");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void compact(RocksDB db, byte[] from, byte @Nullable [] upTo) {
        try {
            db.compactRange(db.getDefaultColumnFamily(), from, upTo, options);
        } catch (RocksDBException e) {
            LOG.debug("A compaction has ended early; the database reports it if that was a failure", e);
        } finally {
            idle.release();
        }
    }

    /** Ends a compaction that is under way, and waits for that. */
    void close(RocksDB db) {
        if (!idle.tryAcquire()) {
            options.setCanceled(true);
            db.cancelAllBackgroundWork(false);
            idle.acquireUninterruptibly();
        }
        options.close();
    }
}
