package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.session.Fields;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One group in the catalog.
 *
 * @param clusterId the id of its log. Until that is here, the group serves nobody; afterwards, nobody bootstraps it
 * @param restartedAt the version of the catalog in which an operator last asked to restart failed replicas, or 0
 * @param deletedAt the version in which it was deleted, or 0. It keeps its name taken until it cannot serve any more
 */
public record CatalogGroup(
        GroupId id,
        GroupSpec spec,
        Assignment assignment,
        Optional<ClusterId> clusterId,
        long restartedAt,
        long deletedAt) {
    static CatalogGroup created(GroupId id, GroupSpec spec) {
        Assignment first = spec.importHost()
                .map(host -> Assignment.settled(new TreeSet<>(List.of(host)), 0).towards(new TreeSet<>()))
                .orElse(Assignment.NONE);
        return new CatalogGroup(id, spec, first, Optional.empty(), 0, 0);
    }

    public SortedSet<NodeId> target() {
        return assignment.target();
    }

    /** Whether a host must keep a replica. Learners get theirs once the group has its log. */
    public boolean isHeldBy(NodeId host) {
        return assignment.holders().contains(host)
                || (clusterId.isPresent() && spec.learners().contains(host));
    }

    public boolean isDeleted() {
        return deletedAt > 0;
    }

    public boolean isServing() {
        return clusterId.isPresent() && !isDeleted();
    }

    /** Whether it takes its first state from a host, and does not serve yet. */
    public boolean isImporting() {
        return clusterId.isEmpty() && spec.importHost().isPresent();
    }

    /** Whether the hosts of its target bootstrap it as initial members. */
    public boolean isBootstrapping() {
        return clusterId.isEmpty() && spec.importHost().isEmpty() && !target().isEmpty();
    }

    /**
     * The groups of one family are spread evenly among themselves: the shards of a name, or the other groups of a kind.
     */
    public String family() {
        return spec.shards() > 1 ? spec.name() + "." : spec.kind();
    }

    /**
     * A learner that is dropped keeps its replica until the leader has reported members without it: it may vote next.
     */
    CatalogGroup with(GroupSpec next) {
        SortedSet<NodeId> dropped = new TreeSet<>(spec.learners());
        dropped.removeIf(host -> !isHeldBy(host) || next.learners().contains(host));
        return new CatalogGroup(id, next, assignment.keeping(dropped), clusterId, restartedAt, deletedAt);
    }

    CatalogGroup with(Assignment next, Optional<ClusterId> log) {
        return new CatalogGroup(id, spec, next, log, restartedAt, deletedAt);
    }

    CatalogGroup restarted(long version) {
        return new CatalogGroup(id, spec, assignment, clusterId, version, deletedAt);
    }

    CatalogGroup deleted(long version) {
        return isDeleted() ? this : new CatalogGroup(id, spec, assignment, clusterId, restartedAt, version);
    }

    String line() {
        return Fields.line(
                "group",
                id,
                spec,
                assignment.voters(),
                assignment.target(),
                assignment.holders(),
                assignment.settledAt(),
                clusterId,
                restartedAt,
                deletedAt);
    }

    static CatalogGroup read(Fields in) {
        return new CatalogGroup(
                GroupId.parse(in.text()),
                GroupSpec.parse(in.text()),
                new Assignment(in.hosts(), in.hosts(), in.hosts(), in.number()),
                in.optional().map(ClusterId::parse),
                in.number(),
                in.number());
    }
}
