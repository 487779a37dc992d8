package io.github.reactiveraft.rocksdb;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.LRUCache;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of one database, or of all that a host has open. They have one cache of blocks, and divide the write
 * buffers and the open files among them. For any thread.
 */
final class StoreMemory {

    private static final Logger LOG = LoggerFactory.getLogger(StoreMemory.class);

    private static final long MAX_WRITE_BUFFER_BYTES = 64L << 20;
    private static final long MIN_WRITE_BUFFER_BYTES = 64L << 10;
    private static final int MAX_OPEN_FILES = 500;
    private static final int MIN_OPEN_FILES = 20;

    /** So many databases get the most open files. */
    private static final int FULL_SHARES = 4;

    /** A cache of rows cannot shrink, so the first databases get one part of so many each, and later ones the least. */
    private static final int ROW_CACHE_SHARES = 16;

    private final long bytes;
    private final boolean isShared;
    private final List<Share> shares = new ArrayList<>();
    private @Nullable LRUCache blocks;

    /** The number of shares, rounded up to a power of two, so that the databases are seldom changed. */
    private int divisor = 1;

    StoreMemory(long bytes, boolean isShared) {
        this.bytes = bytes;
        this.isShared = isShared;
    }

    /** What one database has, from before it is opened until after it is closed. */
    final class Share {

        final LRUCache blockCache;
        final long rowCacheBytes;
        private @Nullable RocksDB db;

        private Share(LRUCache blockCache, long rowCacheBytes) {
            this.blockCache = blockCache;
            this.rowCacheBytes = rowCacheBytes;
        }

        /** Only a database that takes writes; null before it is closed. */
        void use(@Nullable RocksDB open) {
            synchronized (StoreMemory.this) {
                db = open;
                resize();
            }
        }

        /** A database whose disk has failed must not keep another one from opening. */
        private void resize() {
            if (db == null || !isShared) {
                return;
            }
            try {
                db.setOptions(MutableColumnFamilyOptions.builder()
                        .setWriteBufferSize(writeBufferBytes())
                        .setArenaBlockSize(arenaBytes())
                        .build());
                db.setDBOptions(
                        MutableDBOptions.builder().setMaxOpenFiles(openFiles()).build());
            } catch (RocksDBException failed) {
                LOG.warn("{} keeps the size of its write buffers", db.getName(), failed);
            }
        }

        void release() {
            synchronized (StoreMemory.this) {
                shares.remove(this);
                if (shares.isEmpty()) {
                    blockCache.close();
                    blocks = null;
                }
            }
        }
    }

    synchronized Share take() {
        blocks = blocks == null ? new LRUCache(bytes / 4, 2, false, 0.5) : blocks;
        long rows = Math.min(bytes / 2, Runtime.getRuntime().maxMemory() / 8);
        long taken = shares.stream().filter(share -> share.rowCacheBytes > 0).count();
        Share share = new Share(blocks, !isShared ? rows : taken < ROW_CACHE_SHARES ? rows / ROW_CACHE_SHARES : 0);
        shares.add(share);
        int next = isShared ? Integer.highestOneBit(2 * shares.size() - 1) : 1;
        if (next != divisor) {
            divisor = next;
            shares.forEach(Share::resize);
        }
        return share;
    }

    /** Each database has two. */
    synchronized long writeBufferBytes() {
        return Math.max(MIN_WRITE_BUFFER_BYTES, Math.min(MAX_WRITE_BUFFER_BYTES, bytes / 8 / divisor));
    }

    /** A write buffer grows in steps of this size, and counts as full if it has no room for another. */
    synchronized long arenaBytes() {
        return Math.min(1 << 20, writeBufferBytes() / 8);
    }

    synchronized int openFiles() {
        return Math.max(MIN_OPEN_FILES, Math.min(MAX_OPEN_FILES, FULL_SHARES * MAX_OPEN_FILES / divisor));
    }
}
