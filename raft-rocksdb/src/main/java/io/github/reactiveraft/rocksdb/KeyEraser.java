package io.github.reactiveraft.rocksdb;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.spi.StorageException;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Rewrites all files of a database without removed keys and former values, in the background. For any thread. */
final class KeyEraser {

    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** The disk space that an erasure leaves free for the log and for flushes. */
    private static final long SPARE_BYTES = 128 << 20;

    /** No table and no header has this key. */
    private static final byte[] UNUSED_KEY = {0};

    private final RocksDB db;
    private final Path directory;
    private final WriteOptions writes;
    private final Semaphore idle = new Semaphore(1);
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce);

    private interface Condition {
        boolean holds() throws RocksDBException;
    }

    KeyEraser(RocksDB db, Path directory, WriteOptions writes) {
        this.db = db;
        this.directory = directory;
        this.writes = writes;
    }

    /**
     * Begins an erasure at once. If it fails, the database is not marked as failed: it notices its faults itself.
     *
     * @param readers the readers that are open now. The erasure waits for them, as a compaction keeps what they can see
     */
    Mono<Void> begin(Collection<DatabaseReader> readers) {
        if (!idle.tryAcquire()) {
            return Mono.error(new IllegalStateException("The store in " + directory + " is being erased already"));
        }
        Sinks.Empty<Void> done = Sinks.empty();
        Thread thread = new Thread(() -> run(readers, done), "raft-rocksdb-erase");
        thread.setDaemon(true);
        thread.start();
        return done.asMono();
    }

    private void run(Collection<DatabaseReader> readers, Sinks.Empty<Void> done) {
        try {
            try {
                erase(readers);
            } finally {
                idle.release();
            }
            done.emitEmpty(FAIL_FAST);
        } catch (RocksDBException e) {
            done.emitError(DatabaseReader.typed(directory, e), FAIL_FAST);
        } catch (InterruptedException | RuntimeException | Error e) {
            done.emitError(e, FAIL_FAST);
        }
    }

    private void erase(Collection<DatabaseReader> readers) throws RocksDBException, InterruptedException {
        await(() -> readers.stream().allMatch(DatabaseReader::isClosed), "a handler still reads earlier rows");
        flush();
        requireSpace();
        db.compactRange(db.getDefaultColumnFamily(), null, null, options);
        // A manifest also lists the files from before its only edit, with their key ranges. So force another edit.
        db.delete(writes, UNUSED_KEY);
        flush();
        Set<String> obsolete = notLive();
        await(
                () -> {
                    obsolete.retainAll(notLive());
                    return obsolete.isEmpty();
                },
                "its former files are not deleted yet");
    }

    private void flush() throws RocksDBException {
        try (FlushOptions atOnce = new FlushOptions()) {
            db.flush(atOnce.setAllowWriteStall(true));
        }
    }

    /** Throws unless a second copy of the store fits: snapshots keep the old files, and a full disk stops the node. */
    private void requireSpace() throws RocksDBException {
        long needed = db.getLongProperty("rocksdb.live-sst-files-size") + SPARE_BYTES;
        File place = directory.toFile();
        // A total of 0 means that the file system reports no sizes.
        if (place.getTotalSpace() > 0 && place.getUsableSpace() < needed) {
            throw new StorageException(
                    StorageException.Reason.FULL,
                    "Rewriting the store needs " + (needed >> 20) + " MiB in " + directory + ", where "
                            + (place.getUsableSpace() >> 20)
                            + " MiB are free. Free some space or enlarge the disk; nothing is lost",
                    null);
        }
    }

    /** The files with keys that wait for their deletion, or are still being written. */
    private Set<String> notLive() throws RocksDBException {
        String[] all = Objects.requireNonNull(directory.toFile().list(), () -> directory + " cannot be listed");
        Set<String> names = new TreeSet<>(Stream.of(all)
                .filter(name -> name.endsWith(".sst") || name.startsWith("MANIFEST"))
                .toList());
        List<String> live = db.getLiveFiles(false).files;
        // RocksDB puts a slash before each name.
        live.forEach(name -> names.remove(name.substring(1)));
        return names;
    }

    private void await(Condition condition, String otherwise) throws RocksDBException, InterruptedException {
        for (long left = LONGEST_WAIT.dividedBy(PAUSE); !condition.holds(); left--) {
            if (left == 0 || closing.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException(
                        "The store in " + directory + " is not erased, because " + otherwise + ": erase again later");
            }
        }
    }

    /** Ends an erasure that is under way, and waits for that. */
    void close() {
        closing.countDown();
        if (!idle.tryAcquire()) {
            options.setCanceled(true);
            db.cancelAllBackgroundWork(false);
            idle.acquireUninterruptibly();
        }
        options.close();
    }
}
