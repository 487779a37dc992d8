package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.internal.CatalogClient;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of production hosts in virtual time. As in a {@link SimCluster}, the safety rules of Raft are checked after
 * every step, here for each {@link GroupId} and for the catalog. Only the thread that created it may use it.
 */
public final class SimHosts extends SimMachines {
    private final SimGroup catalog;
    private final List<SimHost> hosts;
    private final Map<GroupId, SimGroup> groups = new LinkedHashMap<>();
    private Listener listener = (host, group, cause) -> simulation().fail(cause);

    /** A listener for failures and deletions on the hosts. It is called synchronously, in the middle of their work. */
    public interface Listener {
        /** A replica has failed. If the group is null, the host has failed or could not start. */
        void onFailure(NodeId host, @Nullable GroupId group, Throwable cause);

        /** A host is about to delete the directory of a group. */
        default void onDeleting(NodeId host, GroupId group) {}
    }

    /**
     * A cluster of the hosts h1, h2 and so on, none of which is started yet.
     *
     * @param options changes the defaults, and must call {@link ClusterSpec#disks}
     */
    public SimHosts(Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds, Consumer<ClusterSpec> options) {
        super(ClusterSpec.of(options), "h");
        catalog = new SimGroup(network(), HostAdmin.CATALOG_GROUP);
        hosts = settings().stream()
                .map(settings -> new SimHost(this, settings, kinds))
                .toList();
    }

    @Override
    public List<SimHost> machines() {
        return hosts;
    }

    /** All hosts, the initial ones first. */
    public List<SimHost> hosts() {
        return hosts;
    }

    /**
     * The host with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public SimHost host(String name) {
        return hosts.stream()
                .filter(host -> host.id().value().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no host " + name + ", only " + network().nodes()));
    }

    /** The checks of the catalog's group. */
    public SimGroup catalog() {
        return catalog;
    }

    /** All groups of which a replica was ever started, in that order. */
    public List<GroupId> groups() {
        return List.copyOf(groups.keySet());
    }

    /** The checks of a group. */
    public SimGroup group(GroupId id) {
        return groups.computeIfAbsent(id, absent -> new SimGroup(network(), id.toString()));
    }

    /**
     * Creates a remote client that runs the production code and knows all hosts. The name identifies it in the network.
     */
    public HostClient client(String name) {
        return new CatalogClient(new SimConnector(network(), NodeId.of(name)));
    }

    /** Replaces the listener. The default listener fails the run whenever a host or a replica fails. */
    public void listen(Listener next) {
        listener = next;
    }

    @Override
    Collection<SimGroup> applicationGroups() {
        return groups.values();
    }

    @Override
    void compareGroups() {
        groups.values().forEach(SimGroup::compareReplicas);
    }

    Listener listener() {
        return listener;
    }

    SimDisk newDisk(String name) {
        if (spec.media().of(simulation(), name) instanceof SimDisk disk) {
            return disk;
        }
        throw new IllegalArgumentException("Hosts run on simulated disks: use disks(..) instead of storage(..)");
    }
}
