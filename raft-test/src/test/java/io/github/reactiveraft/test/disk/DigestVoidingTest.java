package io.github.reactiveraft.test.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.group.MachineThreads;
import io.github.reactiveraft.core.runtime.internal.loop.Throttle;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotDigests;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A node starts without digests on a disk with two snapshots that have one. */
@ExtendWith(Quiet.class)
class DigestVoidingTest {

    private static final List<Long> INDEXES = List.of(1L, 2L);
    private static final int OUTCOMES = 4;

    /** After the state, so that a snapshot has several records. */
    private static final int PADDING_BYTES = 70_000;

    private final VirtualTimeScheduler loop = VirtualTimeScheduler.create();

    private record Clock(long nanos, long wallMillis) implements NodeTime {}

    private static SnapshotMeta snapshot(long index) {
        return new SnapshotMeta(new EntryId(2, index), 5, StorageModel.IDENTITY.founders());
    }

    private static CrashDisk withDigests() {
        Proposal addOne = Proposal.command(Bytes.of(Codec.int64().encode(1L)));
        EntryBatch log = EntryBatch.encode(1, 2, 5, List.of(addOne, addOne));
        Replica<Long, Long> replica = new Replica<>(new Sum(), () -> {}, true);
        CrashDisk disk = new CrashDisk();
        LogStorage storage = open(disk);
        storage.write(List.of(new LogWrite(HardState.INITIAL.inTerm(2, null), 0, log)));
        for (long index : INDEXES) {
            replica.apply(log, index);
            SnapshotWriter writer = storage.snapshots().create(snapshot(index));
            Flux.from(replica.snapshot()).doOnNext(writer::write).blockLast();
            writer.write(ByteBuffer.allocate(PADDING_BYTES));
            writer.finish();
            SnapshotAdoption adoption = new SnapshotAdoption(snapshot(index), EntryId.NONE, false);
            storage.write(List.of(new LogWrite(null, adoption, 0, EntryBatch.empty())));
        }
        storage.close();
        return disk;
    }

    private static LogStorage open(CrashDisk disk) {
        LogStorage storage = StorageModel.storage(disk);
        assertThat(storage.open(StorageModel.IDENTITY).isDoubtful()).isFalse();
        return storage;
    }

    private GroupContext withoutDigests(LogStorage storage) {
        NodeParts parts = new NodeParts(
                RaftSettings.of(
                        spec -> spec.cluster("counter").node("n1").joining().digests(0)),
                RSocketRaftTransport.listening("127.0.0.1:0"),
                storage,
                loop,
                Schedulers.immediate(),
                new Clock(0, 0),
                new SplittableRandom(1),
                StepObserver.NONE);
        return GroupContext.of(parts, MachineThreads.LOOP);
    }

    private void start(LogStorage storage) {
        SnapshotDigests.prepare(withoutDigests(storage), new GroupStorage(storage, Schedulers.immediate()))
                .block();
    }

    private static Replica<Long, Long> paddedReplica(long expectedSum) {
        Sum machine = new Sum() {
            @Override
            public Mono<Void> restore(Flux<ByteBuffer> chunks) {
                return Chunks.join(chunks)
                        .doOnNext(state -> {
                            assertThat(state.remaining()).isEqualTo(Long.BYTES + PADDING_BYTES);
                            assertThat(Codec.int64().decode(state.slice(0, Long.BYTES)))
                                    .isEqualTo(expectedSum);
                        })
                        .then();
            }
        };
        return new Replica<>(machine, () -> {}, true);
    }

    /** Also checks that both snapshots are whole. */
    private static long digestCount(LogStorage storage) {
        long count = 0;
        for (long index : INDEXES) {
            SnapshotReader reader =
                    storage.snapshots().open(snapshot(index).lastIncluded()).orElseThrow();
            Replica<Long, Long> replica = paddedReplica(index);
            replica.restore(Mono.fromSupplier(reader::next)
                            .repeat()
                            .takeWhile(chunk -> chunk.length() > 0)
                            .map(Bytes::buffer))
                    .block();
            reader.close();
            count += replica.restoredDigest().isPresent() ? 1 : 0;
        }
        return count;
    }

    @Test
    void bothDigestsAreVoidAfterAPowerCutThatFollowsTheStart() {
        for (int seed = 0; seed < 4 * OUTCOMES; seed++) {
            CrashDisk disk = withDigests();
            LogStorage storage = open(disk);
            assertThat(digestCount(storage)).isEqualTo(2);

            start(storage);

            assertThat(digestCount(open(disk.crash(new SplittableRandom(seed)))))
                    .isZero();
        }
    }

    @Test
    void powerCutAtAnyMomentLeavesBothSnapshotsAndTheNextStartGoesOn() {
        CrashDisk whole = withDigests();
        LogStorage counted = open(whole);
        long before = whole.operationCount();
        start(counted);
        long operationCount = whole.operationCount() - before;
        assertThat(operationCount).isPositive();

        for (int run = 0; run < OUTCOMES * operationCount; run++) {
            CrashDisk disk = withDigests();
            LogStorage storage = open(disk);
            disk.stopAfter(disk.operationCount() + run / OUTCOMES);
            start(storage);
            CrashDisk left = disk.crash(new SplittableRandom(run));

            LogStorage next = open(left);
            assertThat(left.names("")).noneMatch(name -> name.contains("rewritten"));
            assertThat(digestCount(next)).isBetween(0L, 2L);
            start(next);
            assertThat(digestCount(next)).isZero();
        }
    }

    @Test
    void secondStartWritesNothing() {
        CrashDisk disk = withDigests();
        LogStorage storage = open(disk);
        start(storage);
        long operationCount = disk.operationCount();

        start(storage);

        assertThat(disk.operationCount()).isEqualTo(operationCount);
    }

    @Test
    void nodeStartsOnAFullDiskAndVoidsTheDigestsWhenThereIsRoom() {
        CrashDisk disk = withDigests();
        LogStorage storage = open(disk);
        GroupContext group = withoutDigests(storage);
        GroupStorage files = new GroupStorage(storage, Schedulers.immediate());
        SnapshotCatalog catalog = new SnapshotCatalog(group, files, snapshot(2), new Throttle(group, files, () -> 0));
        Disposable retries = catalog.voiding().retries().subscribe();
        disk.full(true);

        start(storage);
        catalog.restore(snapshot(2), paddedReplica(2)).block();
        loop.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(group.failing().problems()).singleElement().asString().contains("cannot void the digest");
        assertThat(digestCount(storage)).isEqualTo(2);

        disk.full(false);
        loop.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(group.failing().problems()).isEmpty();
        assertThat(digestCount(storage)).isZero();
        assertThat(disk.names("")).noneMatch(name -> name.contains("rewritten"));
        retries.dispose();
    }
}
