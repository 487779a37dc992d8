package io.github.reactiveraft.core.runtime.internal.log;

import io.github.reactiveraft.api.NodeMetrics.Backlog;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.JournaledLog;
import io.github.reactiveraft.core.protocol.Effect.Persist;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.SpeedMeter;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import io.github.reactiveraft.core.runtime.internal.loop.Stopwatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Writes the log, with group commit but without a timer: what the core wants written during one sync becomes the next
 * group. Order is kept, and a group is emitted only when all of it is on disk. If the disk has no room for a group, it
 * is repeated until there is room, and later writes wait behind it.
 *
 * <p>The queue is bounded by what enters the loop: admitted proposals and the waiting requests of the leader. While the
 * disk is full or has stalled, no entries enter: this node does not lead, and {@code InboundRpcs} refuses entries of
 * another leader.
 */
public final class LogWriter {

    private final LogStorage storage;
    private final IoLane io;
    private final Scheduler loop;
    private final int groupCount;
    private final Duration recordDelay;
    private final Consumer<StorageException> onFull;
    private final Stopwatch stopwatch;
    private final SpeedMeter speed;
    private final NodeTime time;
    private final WriteSizer sizer;
    private final Queue<Persist> queue = new ConcurrentLinkedQueue<>();
    private final DrainLoop drain = new DrainLoop();
    private final DrainLoop records = new DrainLoop();

    private volatile List<Persist> writing = List.of();

    private volatile long groupBytes = WriteSizer.MAX_BYTES;
    private volatile boolean isSlow;
    private volatile boolean isRecordDue;

    /**
     * @param stopwatch times each call of the storage, which leaves out the wait for the io thread
     * @param onFull receives each failure for lack of room, on the io thread
     */
    public LogWriter(
            GroupContext group, LogStorage storage, IoLane io, Stopwatch stopwatch, Consumer<StorageException> onFull) {
        this.storage = storage;
        this.io = io;
        this.loop = group.loop();
        this.groupCount = group.tuning().intOf(Limit.WRITES_PER_SYNC);
        this.recordDelay = group.tuning().durationOf(Limit.SYNC_RECORD_DELAY);
        this.speed = group.speed();
        this.time = group.time();
        this.sizer = new WriteSizer(group.timing().diskStall());
        this.stopwatch = stopwatch;
        this.onFull = onFull;
    }

    /** The entries that are queued or being written; from any thread. */
    public Backlog backlog() {
        List<EntryBatch> all = Stream.concat(writing.stream(), queue.stream())
                .map(Persist::entries)
                .toList();
        return new Backlog(
                all.stream().mapToLong(EntryBatch::count).sum(),
                all.stream().mapToLong(EntryBatch::byteCount).sum());
    }

    /** How much the disk can take in one write without looking stalled; from any thread. */
    public long groupBytes() {
        return groupBytes;
    }

    /** Whether the latest writes have taken so long that their size is limited; from any thread. */
    public boolean isSlow() {
        return isSlow;
    }

    /** Queues a write; on the loop only. */
    public void offer(Persist write) {
        queue.add(write);
        drain.wake();
    }

    /**
     * Writes what is queued, and emits each group once it is durable. Signals on the io thread, or on a loop of the
     * host.
     */
    public Flux<List<Persist>> durable() {
        return drain.rounds(this::writeGroup, () -> !queue.isEmpty());
    }

    /**
     * Lets the storage record its last sync: once a second while it is written, and once when the writes have stopped.
     * It emits nothing, and has no timer while the log is idle.
     */
    public Flux<Void> syncRecords() {
        Mono<Void> record = storage instanceof RecordsOnLoop
                ? Mono.fromRunnable(this::recordLastSync)
                : io.run(this::recordLastSync);
        return records.rounds(() -> isRecordDue ? Mono.delay(recordDelay, loop).then(record) : Mono.empty());
    }

    private void recordLastSync() {
        isRecordDue = false;
        storage.recordLastSync();
    }

    private Flux<List<Persist>> writeGroup() {
        List<Persist> group = takeGroup();
        if (group.isEmpty()) {
            return Flux.empty();
        }
        writing = group;
        long begunAt = time.nanos();
        List<LogWrite> writes = new ArrayList<>(group.size());
        group.forEach(write -> writes.add(toWrite(write)));
        Optional<Mono<Void>> shared =
                storage instanceof JournaledLog log ? log.tryWrite(writes, stopwatch::record) : Optional.empty();
        if (shared.isPresent()) {

            return shared.get()
                    .then(Mono.fromSupplier(() -> {
                        writing = List.of();
                        onWritten(group, begunAt);
                        return group;
                    }))
                    .flux();
        }
        return io.untilThereIsRoom(
                        () -> stopwatch.time(() -> {
                            storage.write(writes);
                            onWritten(group, begunAt);
                            writing = List.of();
                            return group;
                        }),
                        loop,
                        onFull)
                .flux()
                // Still on the io thread, but after the group was emitted.
                .concatWith(Mono.fromRunnable(() -> IoLane.runNow(() -> {
                    storage.prepareAhead();
                    return true;
                })));
    }

    private void onWritten(List<Persist> group, long begunAt) {
        long nanos = time.nanos() - begunAt;
        long bytes = 0;
        for (Persist write : group) {
            bytes += write.entries().byteCount();
        }
        groupBytes = sizer.next(bytes, nanos);
        isSlow = sizer.isSlow();
        speed.wrote(nanos);
        if (!isRecordDue) {
            isRecordDue = true;
            records.wake();
        }
    }

    /**
     * A truncation or a reset of the log begins a new group: a reply that waits for an earlier write confirms that its
     * entries are there, and must leave before they are removed.
     */
    private List<Persist> takeGroup() {
        List<Persist> group = new ArrayList<>();
        int bytes = 0;
        for (Persist next = queue.peek(); next != null; next = queue.peek()) {
            boolean isFull =
                    group.size() >= groupCount || bytes + next.entries().byteCount() > groupBytes || isReplacing(next);
            if (isFull && !group.isEmpty()) {
                break;
            }
            group.add(queue.remove());
            bytes += next.entries().byteCount();
        }
        return group;
    }

    private static boolean isReplacing(Persist write) {
        SnapshotAdoption adoption = write.adoption();
        return write.truncateFrom() > 0 || (adoption != null && adoption.isReset());
    }

    private static LogWrite toWrite(Persist write) {
        return new LogWrite(write.hardState(), write.adoption(), write.truncateFrom(), write.entries());
    }
}
