package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.Problems;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.plan.Placements;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.internal.diagnosis.NodeProblems;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the problems of a host, and decides which of them count for its probes. A group that is broken must not take
 * the others out of service, but a disk that is broken must stop a rolling restart. For any thread.
 *
 * @param catalog the host's replica of the catalog
 */
record HostProblems(
        HostParts parts, RunningNode<?, ?, ?> catalog, Replicas replicas, HostReadiness start, Adoption adoption) {

    /** The host's problems that none of its nodes knows. */
    List<Problem> own() {
        List<Problem> found = new ArrayList<>(replicas.problems());
        adoption.awaited()
                .map(text -> parts.problem(ProblemCode.ADOPTING, null, text))
                .or(() -> start.awaited().map(text -> parts.problem(ProblemCode.CATCHING_UP, null, text)))
                .ifPresent(problem -> found.add(problem.withProbes(Readiness.CATCHING_UP, true)));
        return found;
    }

    /** Its own, and those that it has heard of. Whether a group has a leader or is moving follows from the view. */
    List<Problem> all(ClusterView view) {
        Stream<Problem> ofReplicas = replicas.allRouted().stream()
                .flatMap(replica -> replica.control().diagnosis().problems().all().stream())
                .filter(problem -> !problem.code().isSilence()
                        && !problem.code().isLackOfLeader()
                        && problem.code() != ProblemCode.NOT_ADDED
                        && problem.code() != ProblemCode.REMOVED);
        return Stream.of(
                        catalog.control().reporter().ofProcess().stream(),
                        catalog.control().diagnosis().problems().all().stream(),
                        ofReplicas,
                        Placements.problems(view, parts.self()).stream())
                .flatMap(some -> some)
                .toList();
    }

    Health health(ClusterView view) {
        NodeProblems ofCatalog = catalog.control().diagnosis().problems();
        Health alone = ofCatalog.health();
        HostReport report = view.reports().getOrDefault(parts.self(), HostReport.NONE);
        boolean serves = report.replicas().values().stream().anyMatch(HostReport.Replica::isReady);
        // Its groups serve without the catalog's leader, unless this host is cut off or was removed.
        boolean needsCatalog = adoption.awaited().isEmpty()
                && (!serves
                        || start.awaited().isPresent()
                        || catalog.status().problem().isPresent());
        if (!alone.isLive() || (needsCatalog && !alone.isReady())) {
            return alone;
        }
        Set<ProblemCode> counted = countedDiskProblems(view, serves);
        List<Problem> all = own();
        Stream.concat(
                        Stream.of(ofCatalog),
                        replicas.allRouted().stream()
                                .map(replica -> replica.control().diagnosis().problems()))
                .flatMap(node -> node.all().stream())
                .map(problem -> counted.contains(problem.code()) ? problem : problem.withProbes(Readiness.READY, true))
                .forEach(all::add);
        Placements.problems(view, parts.self()).stream()
                .filter(problem -> !parts.self().equals(problem.member()))
                .forEach(all::add);
        List<Problem> sorted =
                Problems.arrange(all).stream().flatMap(Problems.Tree::all).toList();
        return Problems.health(
                sorted, decisive -> decisive.map(Problem::sentenceWithGroup).orElse(alone.reason()));
    }

    /**
     * One replica's writes can stall for its own reasons, but a disk is full for all. If that is so on every host, no
     * quorum is left to protect, and the clients still need a host for the groups that serve.
     */
    private Set<ProblemCode> countedDiskProblems(ClusterView view, boolean serves) {
        boolean canAnotherWrite = view.reports().entrySet().stream()
                .anyMatch(host ->
                        !host.getKey().equals(parts.self()) && host.getValue().canWrite());
        if (serves && !canAnotherWrite) {
            return EnumSet.noneOf(ProblemCode.class);
        }
        return replicas.allRouted().stream().anyMatch(HostedReplica::hasWrittenLately)
                ? EnumSet.of(ProblemCode.DISK_FULL)
                : EnumSet.of(ProblemCode.DISK_FULL, ProblemCode.DISK_STALLED);
    }
}
