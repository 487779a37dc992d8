package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.host.internal.catalog.CatalogCopy;
import io.github.reactiveraft.core.host.internal.catalog.CatalogMachine;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.runtime.internal.group.GroupHost;
import java.util.Optional;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The host as the catalog's group sees it. It keeps the catalog from losing replicas, when a host is removed from its
 * members and in a forced recovery. It also extends the catalog's erasure to the host.
 */
public record CatalogGuard(CatalogMachine machine, HostParts parts, CatalogTransport transport) implements GroupHost {

    @Override
    public Mono<Erasure> completeErasure(Erasure ofGroup) {
        return Mono.defer(() -> transport.running().erase(ofGroup));
    }

    /** Advances the catalog to the host's copy, which may have committed changes that a damaged log has lost. */
    @Override
    public Mono<Void> completeRecoveredState(Scheduler loop) {
        return new IoLane(parts.io())
                .call(() -> new CatalogCopy(parts.storage().catalogCopy()).read())
                .publishOn(loop)
                .doOnNext(machine::advanceTo)
                .then();
    }

    /** The members of the catalog are the hosts, and one that is removed there stops all its replicas. */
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
