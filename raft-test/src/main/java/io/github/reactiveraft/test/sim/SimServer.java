package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.ClusterIdentityStorage;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.StorageSettings;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A computer on a simulated network, with a disk and at most one process. Unlike a member of a {@link SimCluster}, it
 * is not assumed to belong to any cluster, and no step of it is checked.
 */
public final class SimServer {

    private final SimNetwork network;
    private final NodeId id;
    private final SimDisk disk;
    private @Nullable SimProcess process;
    private int startCount;
    private long directoryId;

    /** Creates a computer with an empty disk. Its id must be one of the nodes of the network. */
    public SimServer(SimNetwork network, NodeId id, StorageSettings settings) {
        this.network = network;
        this.id = id;
        this.disk = new SimDisk(network.simulation(), settings, id.value());
    }

    /** The disk, which outlives the processes. */
    public SimDisk disk() {
        return disk;
    }

    /** The id of the data directory that the process has opened; 0 until then. */
    public long directoryId() {
        return directoryId;
    }

    /** The current process; empty while the computer is down. */
    public Optional<SimProcess> process() {
        return Optional.ofNullable(process);
    }

    /** Whether there is a process, started completely or not. */
    public boolean isUp() {
        return process != null;
    }

    /**
     * Starts a process, and returns the node's configuration with the transport, storage, schedulers, clock and random
     * generator of that process. The caller starts the node.
     *
     * @param identities is called with the cluster identity whenever the storage finds one on opening, or writes one
     * @throws IllegalStateException if there is a process already
     */
    public <C, Q, R> RaftServer<C, Q, R> host(RaftServer<C, Q, R> node, Consumer<ClusterIdentity> identities) {
        if (isUp()) {
            throw new IllegalStateException(id + " runs already: kill it first");
        }
        SimProcess fresh = network.simulation().process(id + "#" + ++startCount);
        process = fresh;
        return fresh.schedule(node)
                .transport(network.transport(fresh, id))
                .storage(new WatchedStorage(disk.storage(), identities))
                .time(fresh.time())
                .random(fresh.random("node"));
    }

    /** Kills the process, if there is one, perhaps in the middle of a file operation. */
    public void kill(boolean isPowerCut) {
        SimProcess dying = process;
        if (dying != null) {
            Runnable fileWork = dying.fileWorkUnderWay();
            dying.kill();
            process = null;
            if (fileWork != null) {
                disk.interrupt();
                fileWork.run();
            }
            disk.onKill(isPowerCut);
            directoryId = 0;
        }
    }

    private final class WatchedStorage extends ForwardingStorage implements ClusterIdentityStorage {

        private final Consumer<ClusterIdentity> identities;

        WatchedStorage(LogStorage storage, Consumer<ClusterIdentity> identities) {
            super(storage);
            this.identities = identities;
        }

        @Override
        public Recovered open(StorageIdentity identity) {
            Recovered recovered = super.open(identity);
            directoryId = recovered.incarnation().drawn();
            read().ifPresent(identities);
            return recovered;
        }

        @Override
        public Optional<ClusterIdentityStorage> clusterIdentity() {
            return Optional.of(this);
        }

        @Override
        public Optional<ClusterIdentity> read() {
            return super.clusterIdentity().orElseThrow().read();
        }

        @Override
        public void write(ClusterIdentity identity) {
            super.clusterIdentity().orElseThrow().write(identity);
            identities.accept(identity);
        }
    }
}
