package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.host.internal.catalog.CatalogMachine;
import io.github.reactiveraft.core.runtime.internal.group.GroupHost;
import java.util.Optional;

/** The members of the catalog are the hosts, and one that is removed there stops all its replicas. */
public record CatalogGuard(CatalogMachine machine) implements GroupHost {

    @Override
    public Optional<String> refusalToRemove(NodeId host) {
        int count = machine.catalog().replicaCount(host);
        return count == 0
                ? Optional.empty()
                : Optional.of(
                        host + " cannot leave the catalog, because that would stop its " + count
                                + " replicas: use 'raft hosts drain' and 'raft hosts remove'. The hosts choose the catalog's voters by themselves");
    }
}
