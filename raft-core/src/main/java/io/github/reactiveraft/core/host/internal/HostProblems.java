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
import java.util.List;
import java.util.Optional;

/**
 * Collects the problems of a host, and decides which of them count for its probes. A group that is broken must not take
 * the others out of service, but a disk that is broken must stop a rolling restart. For any thread.
 *
 * @param catalog the host's replica of the catalog
 */
record HostProblems(
        HostParts parts, RunningNode<?, ?, ?> catalog, Replicas replicas, HostReadiness start, Adoption adoption) {

    /** Those that none of its nodes knows. */
    List<Problem> own() {
        List<Problem> found = new ArrayList<>(replicas.problems());
        adoption.awaited()
                .map(text -> parts.problem(ProblemCode.ADOPTING, null, text))
                .or(() -> start.awaited().map(text -> parts.problem(ProblemCode.CATCHING_UP, null, text)))
                .ifPresent(problem -> found.add(problem.withProbes(Readiness.CATCHING_UP, true)));
        return found;
    }

    Health health(ClusterView view) {
        NodeProblems ofCatalog = catalog.control().diagnosis().problems();
        Health alone = ofCatalog.health();
        if (!alone.isLive()) {
            return alone;
        }
        HostReport report = view.reports().getOrDefault(parts.self(), HostReport.NONE);
        // Its groups serve without the catalog's leader, unless this host is cut off or was removed.
        boolean needsCatalog = adoption.awaited().isEmpty()
                && (start.awaited().isPresent()
                        || catalog.status().problem().isPresent()
                        || report.replicas().values().stream().noneMatch(HostReport.Replica::isReady));
        boolean isDiskWorking = replicas.allRouted().stream().anyMatch(HostedReplica::hasWrittenLately);

        List<Problem> all = own();
        ofCatalog.all().forEach(problem -> all.add(needsCatalog ? problem : forHost(problem, isDiskWorking)));
        replicas.allRouted().stream()
                .flatMap(replica -> replica.control().diagnosis().problems().all().stream())
                .forEach(problem -> all.add(forHost(problem, isDiskWorking)));
        Placements.problems(view).stream()
                .filter(problem -> !parts.self().equals(problem.member()))
                .forEach(all::add);
        List<Problem> sorted =
                Problems.arrange(all).stream().flatMap(Problems.Tree::all).toList();
        return Problems.health(sorted, decisive -> reason(decisive, ofCatalog, alone));
    }

    /** One replica's writes can stall for its own reasons, but a disk is full for all. */
    private static Problem forHost(Problem problem, boolean isDiskWorking) {
        boolean counts = problem.code() == ProblemCode.DISK_FULL
                || (problem.code() == ProblemCode.DISK_STALLED && !isDiskWorking);
        return counts ? problem : problem.withProbes(Readiness.READY, true);
    }

    private static String reason(Optional<Problem> decisive, NodeProblems ofCatalog, Health alone) {
        return decisive.filter(
                        problem -> !problem.affectsProbes() || !ofCatalog.all().contains(problem))
                .map(Problem::sentenceWithGroup)
                .orElse(alone.reason());
    }
}
