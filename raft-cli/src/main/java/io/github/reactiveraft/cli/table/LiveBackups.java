package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.backup.SavedService;
import io.github.reactiveraft.cli.report.ReportingCommand;
import io.github.reactiveraft.cli.save.PipedBackupVerifier;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.file.BackupReader;
import io.github.reactiveraft.core.internal.backup.BackupHeader;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.ShardBackup;
import io.github.reactiveraft.tables.internal.machine.SnapshotFrames;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;
import reactor.core.publisher.Sinks;

/** The backups of a running service's shards, as of one moment. They are read as they arrive, and never stored. */
final class LiveBackups implements AutoCloseable {

    private static final int ATTEMPTS = 3;

    /** The chunks that are fetched ahead from the shard that is being read. The others have sent only their headers. */
    private static final int CHUNKS_AHEAD = 16;

    private final List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> shards;
    private final Map<Integer, Begun> backups = new ConcurrentSkipListMap<>();

    /** @param turn lets the chunks after the header come */
    private record Begun(Stream<ByteBuffer> chunks, Sinks.Empty<ByteBuffer> turn) {}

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
        for (Begun backup : backups.values()) {
            backup.turn().emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
            SavedService state = new SavedService(listener);
            Consumer<ByteBuffer> counter = chunk -> progress.accept(byteCount.addAndGet(chunk.remaining()));
            try {
                BackupReader reader = new BackupReader(
                        ReportingCommand.PIPE,
                        PipedBackupVerifier.joined(backup.chunks().iterator()));
                reader.read(reader.header().expectedBytes(), counter.andThen(state), BackupProgress.NONE);
            } catch (IOException broken) {
                throw new UncheckedIOException("The rows could not be read: " + broken, broken);
            }
            state.finish();
        }
    }

    /** Begins all backups as of one moment. A header has the index, so the rest can wait until all have begun. */
    private void openAll() {
        if (shards.size() == 1) {
            open(0).block();
            return;
        }
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            if (Boolean.TRUE.equals(
                    ShardBackup.attempt(shards, this::open, attempt == ATTEMPTS, SharedSchedulers.timers())
                            .block())) {
                return;
            }
            close();
        }
        throw new RaftException.Unavailable(
                "The shards could not be read as of one moment, because the service is migrating, or taking a backup or long snapshots: try again, or export each shard by itself");
    }

    /** Begins a backup, and emits its index. The first chunk is the header. */
    private Mono<Long> open(int shard) {
        Sinks.One<Signal<? extends ByteBuffer>> header = Sinks.one();
        Sinks.Empty<ByteBuffer> turn = Sinks.empty();
        Flux<ByteBuffer> chunks = shards.get(shard).admin().takeBackup().switchOnFirst((first, all) -> {
            header.emitValue(first, Sinks.EmitFailureHandler.FAIL_FAST);
            return turn.asMono().concatWith(all);
        });
        backups.put(shard, new Begun(chunks.toStream(CHUNKS_AHEAD), turn));
        return header.asMono().<ByteBuffer>dematerialize().single().map(first -> lastIndex(first.duplicate()));
    }

    private static long lastIndex(ByteBuffer header) {
        try (DataInputStream in =
                new DataInputStream(PipedBackupVerifier.joined(List.of(header).iterator()))) {
            return BackupHeader.read(in, ReportingCommand.PIPE).last().index();
        } catch (IOException broken) {
            throw new UncheckedIOException("The rows could not be read: " + broken, broken);
        }
    }

    @Override
    public void close() {
        backups.values().forEach(backup -> backup.chunks().close());
        backups.clear();
    }
}
