package io.github.reactiveraft.core.host.internal.plan;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Whether a host that has started does its part in all groups, so that a rolling restart may stop the next one. It
 * waits for what it can achieve itself, and not for a group that is broken on the other hosts as well.
 */
public record StartupReadiness(ClusterView view, NodeId self, Set<String> kinds) {

    /** What it still waits for, as a sentence; empty if it is ready. */
    public Optional<String> awaited() {
        List<CatalogGroup> all = own();
        // The groups of a service that this release has dropped stay behind, unless it has dropped all.
        List<CatalogGroup> known = all.stream()
                .filter(group -> kinds.contains(group.spec().kind()))
                .toList();
        List<CatalogGroup> groups = known.isEmpty() ? all : known;
        return groups.stream()
                .filter(group -> isAwaited(group, groups))
                .findFirst()
                .map(this::describe);
    }

    /** Whether it has replicas, and all of them are ready. */
    public boolean isComplete() {
        return !own().isEmpty()
                && own().stream().allMatch(group -> view.replica(group, self).isReady());
    }

    private List<CatalogGroup> own() {
        return view.catalog().groups().values().stream()
                .filter(group -> group.isServing()
                        && (group.assignment().voters().contains(self)
                                || group.spec().learners().contains(self)))
                .toList();
    }

    private boolean isAwaited(CatalogGroup group, List<CatalogGroup> all) {
        HostReport.Replica replica = view.replica(group, self);
        if (replica.isReady() || view.hasLeader(group)) {
            return !replica.isReady();
        }
        if (hasFailed(group)) {
            return isFaultOfRelease(group, all);
        }
        return replica.state() == HostReport.State.STOPPED || canElect(group);
    }

    /** A damaged log is repaired as soon as the others have elected a leader. */
    private boolean hasFailed(CatalogGroup group) {
        return view.replica(group, self)
                .problem()
                .filter(fault -> fault.code() != ProblemCode.LOG_DAMAGED)
                .isPresent();
    }

    /** Whether all groups have failed, or several of one kind and none of that works. */
    private boolean isFaultOfRelease(CatalogGroup failed, List<CatalogGroup> all) {
        Predicate<CatalogGroup> isOfKind =
                group -> group.spec().kind().equals(failed.spec().kind());
        return all.stream().allMatch(this::hasFailed)
                || (all.stream().filter(isOfKind).allMatch(this::hasFailed)
                        && all.stream().filter(isOfKind).count() > 1);
    }

    private boolean canElect(CatalogGroup group) {
        Set<NodeId> voters = group.assignment().voters();
        long count = voters.stream()
                .map(host -> view.replica(group, host))
                .filter(replica -> replica.isReady()
                        || (replica.state() == HostReport.State.RUNNING
                                && replica.problem().isEmpty()))
                .count();
        return 2 * count > voters.size();
    }

    private String describe(CatalogGroup group) {
        return self + " waits for its replica of " + group.id().name()
                + view.replica(group, self)
                        .problem()
                        .map(fault -> ": " + fault.text())
                        .orElse(" to catch up and vote");
    }
}
