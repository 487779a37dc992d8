package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.backup.SavedService;
import io.github.reactiveraft.cli.report.ReportingCommand;
import io.github.reactiveraft.cli.save.PipedBackupVerifier;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.file.BackupReader;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.ShardBackup;
import io.github.reactiveraft.tables.internal.machine.SnapshotFrames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** The backups of a running service's shards, as of one moment. They are read as they arrive, and never stored. */
final class LiveBackups implements AutoCloseable {

    private static final int ATTEMPTS = 3;

    /** For all shards together. */
    private static final int CHUNKS_AHEAD = 32;

    private final List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> shards;
    private final List<Stream<ByteBuffer>> streams = new CopyOnWriteArrayList<>();
    private final Map<Integer, BackupReader> readers = new ConcurrentSkipListMap<>();

    LiveBackups(List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> shards) {
        this.shards = shards;
    }

    /**
     * Passes on the state of each shard in turn. Blocks.
     *
     * @param progress gets the bytes so far. Their total is not known, because a store on disk compresses its rows
     */
    void read(SnapshotFrames.Listener listener, LongConsumer progress) {
        openAll();
        AtomicLong byteCount = new AtomicLong();
        for (BackupReader reader : readers.values()) {
            SavedService state = new SavedService(listener);
            Consumer<ByteBuffer> counter = chunk -> progress.accept(byteCount.addAndGet(chunk.remaining()));
            try {
                reader.read(reader.header().expectedBytes(), counter.andThen(state), BackupProgress.NONE);
            } catch (IOException broken) {
                throw new UncheckedIOException("The rows could not be read: " + broken, broken);
            }
            state.finish();
        }
    }

    /** The start of a backup has its index, so the rest of it can wait until all shards have begun. */
    private void openAll() {
        if (shards.size() == 1) {
            open(0);
            return;
        }
        Scheduler threads = Schedulers.newBoundedElastic(shards.size(), ATTEMPTS, "raft-export", 1, true);
        try {
            for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
                IntFunction<Mono<Long>> begin =
                        shard -> Mono.fromSupplier(() -> open(shard)).subscribeOn(threads);
                if (Boolean.TRUE.equals(
                        ShardBackup.attempt(shards, begin, attempt == ATTEMPTS, SharedSchedulers.timers())
                                .block())) {
                    return;
                }
                close();
            }
        } finally {
            threads.dispose();
        }
        throw new RaftException.Unavailable(
                "The shards could not be read as of one moment, because the service is migrating, or taking a backup or long snapshots: try again, or export each shard by itself");
    }

    private long open(int shard) {
        Stream<ByteBuffer> chunks =
                shards.get(shard).admin().takeBackup().toStream(Math.max(1, CHUNKS_AHEAD / shards.size()));
        streams.add(chunks);
        try {
            BackupReader reader =
                    new BackupReader(ReportingCommand.PIPE, PipedBackupVerifier.joined(chunks.iterator()));
            readers.put(shard, reader);
            return reader.header().last().index();
        } catch (IOException broken) {
            throw new UncheckedIOException("The rows could not be read: " + broken, broken);
        }
    }

    @Override
    public void close() {
        streams.forEach(Stream::close);
        streams.clear();
        readers.clear();
    }
}
