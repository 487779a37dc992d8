package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.replica.HostHeaps;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.host.internal.replica.ImportLoad;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts or refuses the states that this host loads from backups; see docs/internals/hosts.md. The planner hears of no
 * leader of an imported group until then, so a refused one never serves. On the host's loop only.
 */
final class Imports {
    private static final Logger LOG = LoggerFactory.getLogger(Imports.class);
    private static final long MIB = 1 << 20;

    /** In heartbeat intervals: the other hosts must have heard of a large state before they reserve room for it. */
    private static final int REPORT_TICKS = 3;

    private final NodeId self;
    private final HostLoop loop;
    private final HostHeaps heaps;
    private final SortedMap<String, ReplicaSlot> slots;
    private Catalog catalog = Catalog.EMPTY;
    private boolean isHostSettled;

    /** @param slots those of {@link Replicas}, by the text of the group's id */
    Imports(NodeId self, HostLoop loop, HostHeaps heaps, SortedMap<String, ReplicaSlot> slots) {
        this.self = self;
        this.loop = loop;
        this.heaps = heaps;
        this.slots = slots;
    }

    /**
     * Notes whether the host has run for so long that its replicas have heard from their leaders, if they have any.
     * Until then, a replica that seems up to date may still grow, so imports wait.
     */
    void hostIsSettled(boolean now) {
        isHostSettled = now;
    }

    /** An import waits while it is unknown what the other groups take, as after a start of the host. */
    boolean mustWait(CatalogGroup group) {
        return group.isImporting() && slots.values().stream().anyMatch(this::isChangingSize);
    }

    private boolean isChangingSize(ReplicaSlot slot) {
        CatalogGroup group = catalog.group(slot.id);
        HostedReplica replica = slot.replica;
        if (!slot.problem.isEmpty()) {
            return false;
        }
        if (group == null || group.isDeleted()) {
            return replica != null;
        }
        if (replica == null) {
            return group.isServing() && slot.hasDirectory && slot.closedWith == null;
        }
        if (!group.isServing() || !replica.heap().isUsed() || replica.heap().isOnDisk()) {
            return false;
        }
        HostReport.Replica report = replica.report();
        RaftStatus status = replica.node().status();
        return report.state() == HostReport.State.RUNNING
                && report.problem().isEmpty()
                && (!isHostSettled || status.lastApplied() < status.commitIndex());
    }

    void started(HostedReplica replica) {
        if (replica.imported().isPending() && hasOtherStates(replica)) {
            replica.imported().spareOthers(isCopy(replica));
        }
    }

    /**
     * Decides on the imports that are pending. If an imported state is too large for the heap, this sets the
     * {@link ReplicaSlot#refusal} of its replicas.
     */
    void check(Catalog latest) {
        catalog = latest;
        SortedSet<String> names = new TreeSet<>();
        for (ReplicaSlot slot : slots.values()) {
            CatalogGroup group = isPending(slot) ? catalog.group(slot.id) : null;
            if (group != null && !group.target().isEmpty()) {
                decide(group, List.of(slot));
            } else if (group != null && names.add(group.spec().name())) {
                decide(group, unplacedShards(group.spec()));
            }
        }
    }

    private static boolean isPending(ReplicaSlot slot) {
        return slot.refusal.isEmpty()
                && slot.replica != null
                && slot.replica.imported().isPending();
    }

    /** The shards that can still be refused. No shard of the import may serve while there are any. */
    private List<ReplicaSlot> unplacedShards(GroupSpec spec) {
        return catalog.named(spec.name()).stream()
                .filter(shard -> shard.isImporting() && shard.target().isEmpty())
                .flatMap(shard -> Stream.ofNullable(slots.get(shard.id().toString())))
                .filter(slot -> slot.replica == null ? slot.problem.isEmpty() : isPending(slot))
                .toList();
    }

    private void decide(CatalogGroup group, List<ReplicaSlot> shards) {
        List<HostedReplica> running =
                shards.stream().flatMap(slot -> Stream.ofNullable(slot.replica)).toList();
        long takenBytes =
                running.stream().mapToLong(each -> each.heap().heapBytes()).sum();
        if (running.stream().map(HostedReplica::imported).anyMatch(ImportLoad::isTooLarge)) {
            long neededBytes = Math.max(takenBytes, estimate(running, shards.size()));
            refuse(group, shards, self, neededBytes, running.get(0).imported().room() + takenBytes);
        } else if (running.size() == shards.size() && running.stream().allMatch(Imports::hasState)) {
            Optional<HostHeaps.Shortage> shortage =
                    group.target().isEmpty() && running.stream().anyMatch(this::isCopy)
                            ? heaps.shortageForCopy(group.spec(), takenBytes)
                            : Optional.empty();
            shortage.ifPresentOrElse(
                    other -> refuse(group, shards, other.host(), other.neededBytes(), other.freeBytes()),
                    () -> accept(shards, running, takenBytes));
        }
    }

    /** Whether the imported state is loaded. The log begins with its snapshot, so any applied index shows that. */
    private static boolean hasState(HostedReplica replica) {
        return replica.node().status().lastApplied() > 0;
    }

    /** Shards that have not begun to load count with the average of the others. */
    private static long estimate(List<HostedReplica> running, int shardCount) {
        double average = running.stream()
                .mapToLong(replica -> replica.imported().estimatedBytes())
                .filter(bytes -> bytes > 0)
                .average()
                .orElse(0);
        return (long) (average * shardCount);
    }

    private void accept(List<ReplicaSlot> shards, List<HostedReplica> running, long takenBytes) {
        shards.forEach(slot -> slot.loadedAt = Math.min(slot.loadedAt, loop.tick()));
        if (takenBytes < MIB || shards.stream().allMatch(slot -> loop.tick() - slot.loadedAt >= REPORT_TICKS)) {
            running.forEach(replica -> replica.imported().accept());
        }
    }

    private void refuse(CatalogGroup group, List<ReplicaSlot> shards, NodeId host, long neededBytes, long freeBytes) {
        long free = Math.max(0, freeBytes) / MIB;
        String refusal = "The state of " + group.spec().name() + " needs about "
                + Math.max(free + 1, neededBytes / MIB) + " MiB of memory, but " + host + " has "
                + free + " MiB free for it: delete another copy, restore on other hosts, " + HeapAccount.REMEDY;
        LOG.warn("node={} group={} is not imported: {}", self, group.spec().name(), refusal);
        shards.forEach(slot -> slot.refuse(refusal));
    }

    /** Whether the group that was saved still exists, or another one has been restored from it. */
    private boolean isCopy(HostedReplica replica) {
        Optional<ClusterId> parent = parentOf(replica);
        return parent.isPresent()
                && catalog.groups().values().stream()
                        .filter(CatalogGroup::isServing)
                        .anyMatch(other -> other.clusterId().equals(parent)
                                || replicaOf(other).flatMap(Imports::parentOf).equals(parent));
    }

    private static Optional<ClusterId> parentOf(HostedReplica replica) {
        return replica.node().clusterIdentity().flatMap(ClusterIdentity::parent);
    }

    private boolean hasOtherStates(HostedReplica replica) {
        return catalog.groups().values().stream()
                .filter(other -> other.isServing() && !other.id().equals(replica.group()))
                .flatMap(other -> replicaOf(other).stream())
                .anyMatch(other -> other.heap().isUsed() && !other.heap().isOnDisk());
    }

    private Optional<HostedReplica> replicaOf(CatalogGroup group) {
        return Optional.ofNullable(slots.get(group.id().toString())).map(slot -> slot.replica);
    }
}
