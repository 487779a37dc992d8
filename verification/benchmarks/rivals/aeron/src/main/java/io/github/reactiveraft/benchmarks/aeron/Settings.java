package io.github.reactiveraft.benchmarks.aeron;

import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import java.io.File;
import java.io.IOException;
import org.agrona.concurrent.IdleStrategy;

/** Settings of a member that differ from Aeron's defaults. */
final class Settings {

    private static final String LOCAL_CHANNEL = "aeron:ipc?term-length=64k";

    /** The messages that an agent takes in one turn; the default of 50 would make batches small. */
    private static final int FRAGMENT_LIMIT = 1024;

    /** Level 1 syncs the data, as fdatasync does. The default of 0 acknowledges what is only in the page cache. */
    private static final int SYNC_LEVEL = 1;

    /** Heartbeats and election messages within one timeout. */
    private static final int HEARTBEAT_COUNT = 10;

    private final MemberSpec member;
    private final IdleStrategy idle;
    private final Endpoints own;
    private final String driverDirectory;

    Settings(MemberSpec member, IdleStrategy idle) {
        this.member = member;
        this.idle = idle;
        this.own = Endpoints.of(member.address());
        this.driverDirectory = Drivers.directory(Integer.toString(own.port()));
    }

    MediaDriver.Context driver() throws IOException {
        return Drivers.driver(driverDirectory).sharedIdleStrategy(idle);
    }

    Archive.Context archive() {
        return new Archive.Context()
                .aeronDirectoryName(driverDirectory)
                .archiveDir(data("archive"))
                .markFileDir(marks())
                .controlChannel("aeron:udp?endpoint=" + own.archive())
                .localControlChannel(LOCAL_CHANNEL)
                .replicationChannel(anyPort())
                .fileSyncLevel(SYNC_LEVEL)
                .catalogFileSyncLevel(SYNC_LEVEL)
                .idleStrategySupplier(() -> idle)
                .errorHandler(Drivers::report);
    }

    ConsensusModule.Context consensus() {
        ConsensusModule.Context context = new ConsensusModule.Context()
                .aeronDirectoryName(driverDirectory)
                .clusterDir(data("cluster"))
                .markFileDir(marks())
                .clusterMemberId(member.number())
                .clusterMembers(Endpoints.forMembers(member.addresses()))
                .ingressChannel(Drivers.wideChannel(own.host()))
                .logChannel(Drivers.wideChannel(own.host()))
                .consensusChannel("aeron:udp?term-length=64k|interface=" + own.host())
                .replicationChannel(anyPort())
                .archiveContext(archiveClient().idleStrategy(idle))
                .fileSyncLevel(SYNC_LEVEL)
                .ingressFragmentLimit(FRAGMENT_LIMIT)
                .logFragmentLimit(FRAGMENT_LIMIT)
                .idleStrategySupplier(() -> idle)
                .errorHandler(Drivers::report);
        long timeout = member.electionTimeout().toNanos();
        if (timeout > 0) {
            // A follower waits for the first timeout, and then for a random time of up to half of the second one.
            context.leaderHeartbeatTimeoutNs(timeout)
                    .electionTimeoutNs(timeout)
                    .leaderHeartbeatIntervalNs(timeout / HEARTBEAT_COUNT)
                    .electionStatusIntervalNs(timeout / HEARTBEAT_COUNT);
        }
        return context;
    }

    ClusteredServiceContainer.Context service(ClusteredService service) {
        return new ClusteredServiceContainer.Context()
                .aeronDirectoryName(driverDirectory)
                .clusterDir(data("cluster"))
                .markFileDir(marks())
                .clusteredService(service)
                .archiveContext(archiveClient().idleStrategy(idle))
                .logFragmentLimit(FRAGMENT_LIMIT)
                .idleStrategySupplier(() -> idle)
                .errorHandler(Drivers::report);
    }

    /** A client of the member's own archive. */
    AeronArchive.Context archiveClient() {
        return new AeronArchive.Context()
                .aeronDirectoryName(driverDirectory)
                .controlRequestChannel(LOCAL_CHANNEL)
                .controlResponseChannel(LOCAL_CHANNEL);
    }

    /** Mark files are deleted with the driver's directory; otherwise they would prevent a restart for ten seconds. */
    private File marks() {
        return new File(driverDirectory, "marks");
    }

    private File data(String name) {
        return member.directory().resolve(name).toFile();
    }

    private String anyPort() {
        return "aeron:udp?endpoint=" + own.host() + ":0";
    }
}
