package io.github.reactiveraft.rocksdb;

import java.util.Objects;
import java.util.Properties;
import java.util.function.Consumer;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The native objects that configure a database. A quarter of its memory is the cache, which also holds indexes and
 * filters, and a quarter is for write buffers. The rest is left for compactions, backups and the allocator: glibc keeps
 * freed blocks for the thread that has read them, so the cache takes its size more than once.
 */
final class DatabaseOptions implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseOptions.class);

    /** Fixed, so that a member with an earlier RocksDB can read the files of one with a later. */
    private static final int FORMAT_VERSION = 6;

    final StoreMemory.Share share;

    private final BloomFilter filter = new BloomFilter(10);

    private final Options options = withNewManifestForEachEdit();

    private volatile Consumer<String> onError = message -> {};

    private final org.rocksdb.Logger errors = new org.rocksdb.Logger(InfoLogLevel.ERROR_LEVEL) {
        @Override
        protected void log(InfoLogLevel level, String message) {
            if (level != InfoLogLevel.HEADER_LEVEL) {
                LOG.warn("RocksDB: {}", message);
                onError.accept(message);
            }
        }
    };

    DatabaseOptions(StoreMemory memory, boolean isNew) {
        share = memory.take();
        options.setTableFormatConfig(new BlockBasedTableConfig()
                        .setFormatVersion(FORMAT_VERSION)
                        // Otherwise index blocks get a flag that an earlier RocksDB takes for damage, whatever the
                        // format version.
                        .setUniformCvThreshold(-1)
                        .setBlockCache(share.blockCache)
                        .setFilterPolicy(filter)
                        .setCacheIndexAndFilterBlocks(true)
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setPinL0FilterAndIndexBlocksInCache(true)
                        .setPartitionFilters(true))
                .setCreateIfMissing(isNew)
                .setLogger(errors)
                // The last level has most rows, and the others are soon written again.
                .setCompressionType(CompressionType.NO_COMPRESSION)
                .setBottommostCompressionType(CompressionType.LZ4_COMPRESSION)
                // Each snapshot makes a file, however small.
                .setLevel0FileNumCompactionTrigger(8)
                .setWriteBufferSize(memory.writeBufferBytes())
                .setArenaBlockSize(memory.arenaBytes())
                .setMaxWriteBufferNumber(2)
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(0.02)
                .setAllowConcurrentMemtableWrite(false)
                .setMaxOpenFiles(memory.openFiles())
                // A sync of a whole file would delay the syncs of the log.
                .setBytesPerSync(1 << 20)
                .setAllowFAllocate(false)
                .setAvoidFlushDuringShutdown(true)
                .setAvoidUnnecessaryBlockingIO(true)
                .setStatsDumpPeriodSec(0);
    }

    /**
     * Returns options with which RocksDB begins a new manifest at each edit, because a longer manifest would keep the
     * first and last keys of deleted files. Only an erasure needs that, but it cannot be switched on later:
     * {@code MutableDBOptions} lacks both options, and nothing else makes an open database begin a new manifest. A
     * short manifest also helps snapshots, which copy it. The options are set by name, because the second has no
     * setter.
     */
    private static Options withNewManifestForEachEdit() {
        Properties named = new Properties();
        named.setProperty("max_manifest_file_size", "1");
        named.setProperty("max_manifest_space_amp_pct", "0");
        try (DBOptions database = Objects.requireNonNull(
                        DBOptions.getDBOptionsFromProps(named),
                        "This version of RocksDB is too old: use the one that raft-rocksdb depends on");
                ColumnFamilyOptions rows = new ColumnFamilyOptions()) {
            return new Options(database, rows);
        }
    }

    /**
     * The listener runs on a thread of RocksDB, which may hold its locks. An event listener would be more exact, but
     * its native code looks classes up from that thread, where a class loader such as Spring Boot's is unknown.
     */
    void onError(Consumer<String> listener) {
        onError = listener;
    }

    Options options() {
        return options;
    }

    @Override
    public void close() {
        options.close();
        errors.close();
        filter.close();

        share.release();
    }
}
