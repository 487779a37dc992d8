package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import io.github.reactiveraft.core.host.internal.plan.HeapReport;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap.Grant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps the leaders on a host within the memory budgets of all hosts that have their replicas. Each replica counts with
 * the largest size that its group has anywhere, so a host that is behind, or down, keeps room to catch up. What is left
 * on a host is divided among the hosts that lead its groups. On the host's loop only.
 */
public final class HostHeaps {

    private final NodeId self;
    private final ProcessHeap heap;

    /** The last report of each host, also of those that are down. */
    private final SortedMap<NodeId, HeapReport> reports = new TreeMap<>();

    private final SortedMap<Long, Long> sizes = new TreeMap<>();
    private ClusterView view = ClusterView.EMPTY;
    private long measuredBytes;
    private boolean hasNews;

    /** A host has less room than a group needs there. */
    public record Shortage(NodeId host, long neededBytes, long freeBytes) {}

    public HostHeaps(NodeId self, ProcessHeap heap) {
        this.self = self;
        this.heap = heap;
    }

    public HeapReport own() {
        return reports.getOrDefault(self, HeapReport.NONE);
    }

    public void heard(NodeId host, HeapReport report) {
        hasNews |= !report.equals(reports.put(host, report));
    }

    /** Brings the own report up to date. */
    public void measure(Collection<HostedReplica> replicas) {
        SortedMap<Long, HeapReport.State> states = new TreeMap<>();
        long stateBytes = 0;
        long otherBytes = heap.usedBytes();
        for (HostedReplica replica : replicas) {
            HeapAccount account = replica.sampleHeap();
            if (account.isUsed()) {
                stateBytes += account.stateBytes();
                otherBytes -= account.heapBytes();
                states.put(
                        replica.group().number(),
                        new HeapReport.State(
                                HeapReport.roundedUp(account.stateBytes()),
                                account.isOnDisk(),
                                replica.view().role() == Role.LEADER));
            }
        }
        hasNews |= stateBytes != measuredBytes;
        measuredBytes = stateBytes;
        heard(
                self,
                states.isEmpty()
                        ? HeapReport.NONE
                        : new HeapReport(heap.budgetBytes(), HeapReport.roundedUp(otherBytes), states));
    }

    /** Gives each replica the least that any host of its group grants, if anything has changed. */
    @SuppressWarnings("ReferenceEquality") // A view is replaced only when it differs.
    public void grant(Collection<HostedReplica> replicas, ClusterView latest) {
        if (!hasNews && latest == view) {
            return;
        }
        hasNews = false;
        view = latest;
        reports.keySet()
                .removeIf(host ->
                        !view.reports().containsKey(host) && !view.members().hasMember(host));
        SortedMap<NodeId, Grant> grants = grants();
        for (HostedReplica replica : replicas) {
            long group = replica.group().number();
            if (replica.heap().isUsed()) {
                replica.heap().expectAtMost(sizeOf(group));
                replica.heap().grant(leastFor(group, replica.view().membership(), grants));
            }
        }
    }

    private SortedMap<NodeId, Grant> grants() {
        SortedMap<Long, NodeId> leaders = new TreeMap<>();
        sizes.clear();
        for (NodeId host : view.reports().keySet()) {
            reports.getOrDefault(host, HeapReport.NONE).states().forEach((group, state) -> {
                sizes.merge(group, state.bytes(), Math::max);
                if (state.leads()) {
                    leaders.put(group, host);
                }
            });
        }
        SortedMap<NodeId, Grant> grants = new TreeMap<>();
        reports.forEach((host, report) -> {
            SortedSet<NodeId> spenders = new TreeSet<>(List.of(self));
            report.states().keySet().forEach(group -> spenders.add(leaders.getOrDefault(group, self)));
            grants.put(host, free(report).sharedBy(spenders.size()));
        });
        return grants;
    }

    private Grant free(HeapReport report) {
        long usedBytes = report.otherBytes();
        for (Map.Entry<Long, HeapReport.State> state : report.states().entrySet()) {
            usedBytes += state.getValue().isOnDisk() ? 0 : sizeOf(state.getKey());
        }
        return Grant.of(report.budgetBytes(), usedBytes);
    }

    private Grant leastFor(long group, Membership members, SortedMap<NodeId, Grant> grants) {
        Grant least = Grant.UNLIMITED;
        for (NodeId host : members.members().keySet()) {
            HeapReport.State state =
                    reports.getOrDefault(host, HeapReport.NONE).states().get(group);
            Grant grant = grants.get(host);
            if (state != null && grant != null) {
                least = least.min(state.isOnDisk() ? grant.onDisk() : grant);
            }
        }
        return least;
    }

    /**
     * Another host whose groups would be left without room by its part of a copy. Any host that the planner may choose
     * counts, because the planner does not go by memory.
     *
     * @param bytes the size of all shards
     */
    public Optional<Shortage> shortageForCopy(GroupSpec spec, long bytes) {
        List<NodeId> voters = view.reports().keySet().stream()
                .filter(host -> spec.hosts().isEmpty()
                        ? view.catalog().host(host).mayVote(spec)
                        : spec.hosts().contains(host))
                .toList();
        double shardsOfVoter = Math.ceil((double) spec.shards() * spec.replicas() / Math.max(1, voters.size()));
        long voterBytes = (long) (bytes * Math.min(1, shardsOfVoter / spec.shards()));
        return Stream.concat(
                        voters.stream().flatMap(host -> shortage(host, voterBytes).stream()),
                        spec.learners().stream().flatMap(host -> shortage(host, bytes).stream()))
                .findFirst();
    }

    /** The room that another host lacks for these bytes. Empty for a host that has reported no states on its heap. */
    private Optional<Shortage> shortage(NodeId host, long bytes) {
        HeapReport report = reports.getOrDefault(host, HeapReport.NONE);
        long freeBytes = free(report).roomForImport(true);
        boolean hasStates = report.states().values().stream().anyMatch(state -> !state.isOnDisk());
        return !host.equals(self) && hasStates && bytes > Math.max(freeBytes, ImportLoad.SMALL_COPY_BYTES)
                ? Optional.of(new Shortage(host, bytes, freeBytes))
                : Optional.empty();
    }

    /** 0 if no host that is up has told it. */
    public long sizeOf(long group) {
        return sizes.getOrDefault(group, 0L);
    }

    /** Whether a new replica on this host takes the place of one that is lost or has to leave. */
    public boolean isNeeded(CatalogGroup group) {
        return group.assignment().voters().size() < group.target().size()
                || group.assignment().voters().stream()
                        .anyMatch(voter -> voter.equals(self)
                                || !view.reports().containsKey(voter)
                                || !view.catalog().host(voter).isActive());
    }

    public boolean isFull() {
        return heap.free().isFull() && own().states().values().stream().anyMatch(state -> !state.isOnDisk());
    }
}
