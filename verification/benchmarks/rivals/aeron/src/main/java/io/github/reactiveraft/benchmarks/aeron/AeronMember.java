package io.github.reactiveraft.benchmarks.aeron;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.github.reactiveraft.benchmarks.rivals.Daemons;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A running member. It also takes snapshots and deletes the old log, which Aeron leaves to its operator. */
final class AeronMember implements RunningMember {

    private final Settings settings;
    private final Idling idling;
    private final ConsensusModule.Context consensus;
    private final ScheduledExecutorService upkeep =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("aeron-upkeep"));
    private final Counter counter;

    /** The harness looks for free ports with TCP, and would give those of this member to the next cluster. */
    @SuppressWarnings("UnusedVariable") // An unreachable socket would be closed.
    private final ServerSocket claim;

    /** @param consensus the context of the launched consensus module */
    AeronMember(MemberSpec spec, Settings settings, Idling idling, ConsensusModule.Context consensus)
            throws IOException {
        this.settings = settings;
        this.idling = idling;
        this.consensus = consensus;
        this.counter =
                new Counter(spec, idling, this::requestSnapshot, position -> upkeep.execute(() -> purge(position)));
        Endpoints own = Endpoints.of(spec.address());
        this.claim = new ServerSocket(own.port(), 1, InetAddress.getByName(own.host()));
        var unused = upkeep.scheduleWithFixedDelay(this::tick, 0, Idling.TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    ClusteredService service() {
        return counter;
    }

    @Override
    public boolean isLeader() {
        return Cluster.Role.get(consensus.clusterNodeRoleCounter()) == Cluster.Role.LEADER;
    }

    private void tick() {
        idling.onTick();
        if (ElectionState.get(consensus.electionStateCounter()) != ElectionState.CLOSED) {
            idling.onUse();
        }
    }

    /** Has no effect on a follower, or while a snapshot is being taken. */
    private void requestSnapshot() {
        ClusterControl.ToggleState.SNAPSHOT.toggle(consensus.controlToggleCounter());
    }

    /** Deletes the segments of the log before a position. */
    private void purge(long position) {
        try (AeronArchive archive = AeronArchive.connect(settings.archiveClient())) {
            AtomicLong log = new AtomicLong();
            AtomicLong start = new AtomicLong();
            archive.listRecordingsForUri(
                    0,
                    1,
                    "",
                    consensus.logStreamId(),
                    (control,
                            correlation,
                            id,
                            begunAt,
                            endedAt,
                            first,
                            last,
                            term,
                            segmentLength,
                            termLength,
                            mtu,
                            session,
                            stream,
                            channel,
                            original,
                            source) -> {
                        long base = AeronArchive.segmentFileBasePosition(first, position, termLength, segmentLength);
                        log.set(id);
                        start.set(base > first ? base : 0);
                    });
            if (start.get() > 0) {
                archive.purgeSegments(log.get(), start.get());
            }
        } catch (RuntimeException refused) {
            // For example, a follower is replaying that part. The next snapshot deletes it, too.
            Drivers.report(refused);
        }
    }
}
