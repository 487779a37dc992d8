package io.github.reactiveraft.core.runtime.internal.identity;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.api.spi.ClusterIdentityStorage;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.IdentityOptions;
import io.github.reactiveraft.core.runtime.NodeParts;
import java.util.Optional;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads which cluster a node's data belongs to when the node starts. */
public final class StoredBinding {

    private static final Logger LOG = LoggerFactory.getLogger(StoredBinding.class);

    private StoredBinding() {}

    /** Blocks. Logs which features are off, and why. */
    public static ClusterBindingState read(NodeParts parts, Recovered recovered, ClusterOptions settings) {
        Optional<ClusterIdentityStorage> storage = parts.storage().clusterIdentity();
        boolean carriesMessages = parts.transport().carriesMessages();
        // A handshake tells at most the level of the cluster id. Command versions switch on the higher levels.
        int supported = storage.isPresent() ? LibraryFeature.CLUSTER_ID.level() : 0;
        int allowed = carriesMessages ? Math.min(supported, settings.maxFeatureLevel()) : 0;
        ClusterBindingState unbound = ClusterBindingState.unbound(
                recovered.incarnation().drawn(),
                new IdentityOptions(
                        supported, allowed, settings.isBootstrapStrict(), carriesMessages, settings.maxFeatureLevel()));
        Optional<ClusterIdentity> bound = storage.flatMap(ClusterIdentityStorage::read);
        if (bound.isPresent()) {
            return unbound.at(ClusterBindingState.Stage.BOUND, bound.get());
        }
        if (settings.isBootstrapStrict() && !carriesMessages) {
            throw new IllegalStateException("A strict bootstrap needs handshakes, which this transport does not carry:"
                    + " see RaftTransport.carriesMessages");
        }
        if (storage.isEmpty() || !carriesMessages) {
            LOG.warn(
                    "node={} lets its cluster have no id, so nothing tells that from another one of the same name: {}",
                    parts.self(),
                    storage.isEmpty()
                            ? "its storage does not implement LogStorage.clusterIdentity"
                            : "its transport does not implement RaftTransport.carriesMessages");
        } else if (allowed == 0) {
            LOG.info("node={} holds its cluster at feature level 0, without an id, as its settings say", parts.self());
        }
        return withProposal(unbound, parts.storage(), recovered);
    }

    /** The entry with the id is the last change of the members: no other follows before the leader is bound. */
    private static ClusterBindingState withProposal(
            ClusterBindingState unbound, LogStorage storage, Recovered recovered) {
        SortedMap<Long, Membership> changes = recovered.memberships();
        if (changes == null || changes.isEmpty()) {
            return unbound;
        }
        long index = changes.lastKey();
        Optional<ClusterIdentity> proposed = storage.read(index, 1).clusterIdentity(index);
        if (proposed.isPresent() && unbound.options().supportedLevel() == 0) {
            throw new IllegalStateException("The log has the id of cluster " + proposed.get()
                    + ", which this storage cannot keep: implement LogStorage.clusterIdentity");
        }
        return proposed.map(cluster -> unbound.proposing(index, cluster)).orElse(unbound);
    }
}
