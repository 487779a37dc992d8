package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.HostHandler;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import io.github.reactiveraft.core.host.internal.plan.Placements;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import reactor.core.publisher.Flux;

/** Finds what answers a client that asks this host for a group. For any thread. */
final class GroupGateways {

    private GroupGateways() {}

    /** A replica serves clients only if it has the log that the catalog names. */
    static ClientGateway of(String name, NodeId self, ClusterView now, Flux<ClusterView> views, Replicas replicas) {
        CatalogGroup group = now.catalog().forClients(name);
        if (group == null) {
            throw FailureReason.NO_SUCH_GROUP.attachTo(
                    new RaftException.Unavailable(unknown(self, now.catalog(), name)));
        }
        if (!group.isServing()) {
            throw new RaftException.Unavailable(Placements.problem(now, group).orElseThrow());
        }
        HostedReplica replica = replicas.routed(group.id().toString());
        HostHandler.Route route =
                replica != null && group.isHeldBy(self) && replica.clusterId().equals(group.clusterId())
                        ? replica.transport().route()
                        : null;
        return route == null
                ? new RedirectingGateway(self, group, now, views)
                : route.handler().clients();
    }

    private static String unknown(NodeId self, Catalog catalog, String name) {
        return self + " is a host, and knows no group " + name
                + catalog.named(name.replaceFirst("[.].*", "")).stream()
                        .findFirst()
                        .map(other -> ": " + other.spec().name() + " was created with shards="
                                + other.spec().shards() + ", so the name of its first group is "
                                + other.id().name())
                        .orElse(": check the name, or create the group");
    }
}
