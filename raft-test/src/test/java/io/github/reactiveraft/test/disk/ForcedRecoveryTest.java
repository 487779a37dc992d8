package io.github.reactiveraft.test.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.group.MachineThreads;
import io.github.reactiveraft.core.runtime.internal.history.FirstSnapshotWriter;
import io.github.reactiveraft.core.runtime.internal.history.ForcedRecovery;
import io.github.reactiveraft.core.runtime.internal.identity.ClusterOptions;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The start of a node that was chosen to go on alone. Its disk has a snapshot, and a session in the log behind it. */
@ExtendWith(Quiet.class)
class ForcedRecoveryTest {

    private static final ClusterIdentity OLD = ClusterIdentity.of(ClusterId.of(1, 2));
    private static final long NOW = Instant.parse("2026-03-01T00:00:00Z").toEpochMilli();
    private static final long LAST = 4;

    private record Clock(long nanos, long wallMillis) implements NodeTime {}

    private static Proposal add(long delta) {
        return Proposal.command(Bytes.of(Codec.int64().encode(delta)));
    }

    private static CrashDisk survivor(@Nullable ClusterIdentity cluster) {
        Membership three = StorageModel.IDENTITY.founders();
        Proposal first = cluster == null ? Proposal.noop() : Proposal.membership(three, cluster);
        EntryBatch log =
                EntryBatch.encode(1, 2, 5, List.of(first, add(1), Proposal.openSession(Duration.ofDays(1)), add(10)));
        Replica<Long, Long> replica = new Replica<>(new Sum());
        replica.apply(log, 1);
        replica.apply(log, 2);
        CrashDisk disk = new CrashDisk();
        LogStorage storage = StorageModel.storage(disk);
        storage.open(StorageModel.IDENTITY);
        storage.write(List.of(new LogWrite(HardState.INITIAL.inTerm(2, null), 0, log)));
        SnapshotMeta meta = new SnapshotMeta(new EntryId(2, 2), 5, three);
        SnapshotWriter writer = storage.snapshots().create(meta);
        Flux.from(replica.snapshot()).doOnNext(writer::write).blockLast();
        writer.finish();
        storage.write(List.of(
                new LogWrite(null, new SnapshotAdoption(meta, meta.lastIncluded(), false), 0, EntryBatch.empty())));
        if (cluster != null) {
            storage.clusterIdentity().orElseThrow().write(cluster);
        }
        storage.close();
        LostMajority.of(List.of(RaftStorage.on(disk)))
                .unsafeRecover(Members.of("n1", "n4").at("n4", "host:4"));
        return disk;
    }

    /** Does what a node does before it runs. */
    private static Recovered start(CrashDisk disk, long wallMillis, ClusterOptions options) {
        LogStorage storage = StorageModel.storage(disk);
        NodeParts parts = new NodeParts(
                RaftSettings.of(spec -> spec.cluster("counter").node("n1").joining()),
                RSocketRaftTransport.listening("127.0.0.1:0"),
                storage,
                Schedulers.immediate(),
                Schedulers.immediate(),
                new Clock(0, wallMillis),
                new SplittableRandom(wallMillis),
                StepObserver.NONE);
        try {
            Recovered found = storage.open(StorageModel.IDENTITY);
            return ForcedRecovery.complete(
                            GroupContext.of(parts, MachineThreads.LOOP),
                            GroupStorage.of(parts),
                            found,
                            new Sum(),
                            options)
                    .blockOptional()
                    .orElseThrow();
        } finally {
            storage.close();
        }
    }

    private static Recovered start(CrashDisk disk, long wallMillis) {
        return start(disk, wallMillis, ClusterOptions.DEFAULTS);
    }

    private static ClusterIdentity assertHasNewHistory(CrashDisk disk) {
        LogStorage storage = StorageModel.storage(disk);
        Recovered found = storage.open(StorageModel.IDENTITY);
        ClusterIdentity bound = storage.clusterIdentity().orElseThrow().read().orElseThrow();
        SnapshotReader reader = storage.snapshots().open(found.base()).orElseThrow();
        Sum state = new Sum();
        Replica<Long, Long> replica = new Replica<>(state);
        replica.restore(Mono.fromSupplier(reader::next)
                        .repeat()
                        .takeWhile(chunk -> chunk.length() > 0)
                        .map(Bytes::buffer))
                .block();
        storage.close();

        assertThat(bound.isRestored()).isTrue();
        assertThat(replica.cluster()).isEqualTo(bound).isNotEqualTo(OLD);
        assertThat(replica.sessionCount()).isZero();
        assertThat(state.query("sum")).isEqualTo(11);
        assertThat(found.lastIndex()).isEqualTo(reader.meta().index()).isGreaterThan(Integer.MAX_VALUE);
        assertThat(Era.of(found.base().term()).number()).isOne();
        assertThat(reader.meta().membership()).hasToString("[n1], learners [n4] towards [n1, n4]");
        assertThat(reader.meta().membership().members()).containsEntry(NodeId.of("n4"), new Member("host:4", 0));
        return bound;
    }

    @Test
    void firstStartBeginsANewHistoryAndLaterOnesKeepIt() {
        CrashDisk disk = survivor(OLD);

        Recovered first = start(disk, NOW);
        ClusterIdentity identity = assertHasNewHistory(disk);
        Recovered second = start(disk, NOW + 1);

        assertThat(identity.parent()).contains(OLD.id());
        assertThat(first.lastIndex()).isEqualTo(FirstSnapshotWriter.indexAt(NOW));
        assertThat(second)
                .usingRecursiveComparison()
                .ignoringFields("incarnation")
                .isEqualTo(first);
        assertThat(assertHasNewHistory(disk)).isEqualTo(identity);
    }

    @Test
    void indexesJumpThoughTheClockIsFarBehind() {
        CrashDisk disk = survivor(OLD);

        start(disk, 0);

        assertHasNewHistory(disk);
    }

    @Test
    void onlyAClusterWithoutAnIdIsHeldBackByTheFeatureLevel() {
        ClusterOptions heldBack = ClusterOptions.DEFAULTS.withMaxFeatureLevel(0);
        CrashDisk held = survivor(null);
        CrashDisk free = survivor(null);
        CrashDisk bound = survivor(OLD);

        assertThat(start(held, NOW, heldBack).lastIndex()).isEqualTo(LAST + 1);
        start(free, NOW);
        start(bound, NOW, heldBack);

        assertThat(RaftStorage.on(held).clusterIdentity()).isEmpty();
        assertThat(assertHasNewHistory(free).parent()).isEmpty();
        assertHasNewHistory(bound);
    }

    @Test
    void afterAPowerCutAtAnyPointTheNextStartCompletesIt() {
        CrashDisk whole = survivor(OLD);
        long before = whole.operationCount();
        start(whole, NOW);

        for (long cut = before; cut <= whole.operationCount(); cut++) {
            for (int outcome = 0; outcome < 3; outcome++) {
                CrashDisk disk = survivor(OLD);
                disk.stopAfter(cut);
                try {
                    start(disk, NOW);
                } catch (StorageException | IllegalStateException powerCut) {
                    assertThat(powerCut).hasRootCauseInstanceOf(IOException.class);
                }
                CrashDisk left = disk.crash(new SplittableRandom(cut * 101 + outcome));

                start(left, NOW + 1);

                assertThat(assertHasNewHistory(left).parent()).contains(OLD.id());
            }
        }
    }
}
