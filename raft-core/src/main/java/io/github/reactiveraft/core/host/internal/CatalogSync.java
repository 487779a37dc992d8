package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.host.internal.catalog.Assignment;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogHost;
import io.github.reactiveraft.core.host.internal.catalog.CatalogMachine;
import io.github.reactiveraft.core.host.internal.catalog.RecoveredGroups;
import io.github.reactiveraft.core.host.internal.plan.CatalogPlanner;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.plan.LeaderPlanner;
import io.github.reactiveraft.core.host.internal.plan.ReplicaPlanner;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.member.MembershipRequests;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A host's work with the catalog. Every host registers, and takes the groups that it leads to their targets. The
 * catalog's leader also plans. All of it follows from the present state, so any host goes on where another has stopped.
 * On the host's loop only.
 */
final class CatalogSync {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogSync.class);

    /** In election timeouts: the longest wait for transfers to show in the reports. */
    private static final int TRANSFER_TIMEOUTS = 10;

    /** In election timeouts: for so long after the loss of a host, the others keep the leaders that they have got. */
    private static final int RESTART_TIMEOUTS = 60;

    private final HostParts parts;
    private final HostLoop loop;
    private final RaftNode<String, String, String> node;
    private final Supplier<Catalog> catalog;
    private final RecoveredGroups recovered;
    private List<LeaderPlanner.Transfer> transfers = List.of();
    private long transfersAt;
    private ClusterView withoutWork = ClusterView.EMPTY;
    private boolean isCurrent;
    private Set<NodeId> upHosts = Collections.emptySet();
    private long lostHostAt = Integer.MIN_VALUE;

    CatalogSync(
            HostParts parts,
            HostLoop loop,
            RaftNode<String, String, String> node,
            Supplier<Catalog> catalog,
            RecoveredGroups recovered) {
        this.recovered = recovered;
        this.parts = parts;
        this.loop = loop;
        this.node = node;
        this.catalog = catalog;
    }

    /** Whether this host's catalog has everything that was committed before its start. */
    boolean isCurrent() {
        return isCurrent;
    }

    /**
     * This host's catalog, once it has all that was committed before the subscription. A read could be answered by the
     * leader alone.
     */
    Mono<Catalog> latest() {
        return node.read(CatalogMachine.VERSION)
                .map(Long::parseLong)
                .mapNotNull(version -> catalog.get().version() >= version ? catalog.get() : null);
    }

    void follow(Collection<HostedReplica> replicas, ClusterView cluster) {
        if (!isCurrent) {
            loop.attempt(
                    "read the catalog", latest().publishOn(loop.scheduler()).doOnNext(read -> isCurrent = true));
            return;
        }
        Catalog now = catalog.get();
        List<String> commands = new ArrayList<>();
        CatalogHost own = now.host(parts.self());
        if ((!own.zone().equals(parts.zone()) || !own.kinds().equals(parts.kinds()))
                && node.health().isReady()) {
            commands.add(Fields.line("register", parts.self(), parts.zone(), parts.kinds()));
        }
        node.clusterIdentity()
                .ifPresent(identity ->
                        recovered.replacements(now, identity, parts.self()).forEach(commands::add));
        for (HostedReplica replica : replicas) {
            CatalogGroup group = replica.view().role() == Role.LEADER ? now.group(replica.group()) : null;
            if (group != null && !group.isDeleted() && !group.target().isEmpty()) {
                lead(replica, group, cluster, commands);
            }
        }
        submit("report to the catalog", commands);
    }

    private void lead(HostedReplica replica, CatalogGroup group, ClusterView cluster, List<String> commands) {
        RaftView view = replica.view();
        Membership end = view.membership().end();
        Assignment assignment = group.assignment();
        long changedAt = view.memberships().index();
        if (!view.binding().isBound() || ReplicaSlot.hasOtherLog(view, group)) {
            return;
        }
        Members wanted = cluster.membersOf(group, end);
        if (!hasRoles(end, wanted)) {
            loop.attempt(
                    "move " + group.id(),
                    latest().mapNotNull(read -> read.group(group.id()))
                            .flatMap(read -> replica.control().memberships().begin(cluster.membersOf(read, end)))
                            .doOnError(
                                    RaftException.Rejected.class,
                                    refused -> replica.moveRefused("it cannot move: " + refused.getMessage())));
            return;
        }
        replica.moveRefused("");
        if (view.membership().target() == null
                && view.commitIndex() >= Math.max(changedAt, assignment.settledAt())
                && group.spec().learners().containsAll(wanted.learners())
                && (assignment.isMoving() || changedAt > assignment.settledAt())) {
            commands.add(Fields.line(
                    "settle", group.id(), replica.clusterId(), end.voters(), view.commitIndex(), wanted.learners()));
        }
    }

    private static boolean hasRoles(Membership now, Members wanted) {
        return now.voters().equals(wanted.voters())
                && now.members().size()
                        == wanted.voters().size() + wanted.learners().size()
                && now.members().keySet().containsAll(wanted.learners())
                && now.voters().stream()
                        .allMatch(voter ->
                                now.isPreferred(voter) == wanted.preferred().contains(voter));
    }

    /** For the leader of the catalog. Returns the transfers to order now. */
    List<LeaderPlanner.Transfer> plan(ClusterView view) {
        if (!view.reports().keySet().containsAll(upHosts)) {
            lostHostAt = loop.tick();
        }
        upHosts = view.reports().keySet();
        if (view.equals(withoutWork)) {
            return List.of();
        }
        boolean balances = !view.catalog().isPaused();
        List<ReplicaPlanner.Move> moves = ReplicaPlanner.plan(view, balances);
        List<String> commands = Stream.concat(
                        moves.stream().map(ReplicaPlanner.Move::command), CatalogPlanner.cleanUp(view))
                .toList();
        submit("plan", commands);
        Members wanted = MembershipRequests.members(view.members().end());
        boolean changesVoters = !CatalogPlanner.members(view, wanted).hasSameNames(wanted);
        if (changesVoters) {
            // Without a version only to replace a change that waits for a drained host.
            Members next = CatalogPlanner.members(view, wanted);
            boolean isStuck = view.members().target() != null;
            loop.attempt(
                    "change the catalog's members",
                    node.admin()
                            .changeMembers(
                                    isStuck ? new Members(next.voters(), next.learners(), next.addresses(), 0) : next)
                            .takeUntilOther(endOfLeadership())
                            .then());
        }
        List<LeaderPlanner.Transfer> planned = balances && moves.isEmpty() ? LeaderPlanner.plan(view) : List.of();
        if (planned.isEmpty()) {
            withoutWork = commands.isEmpty() && !changesVoters ? view : withoutWork;
            return planned;
        }
        // A host that is restarting takes its leaders back soon.
        if (loop.tick() - lostHostAt < parts.ticks(RESTART_TIMEOUTS) && !view.isComplete()) {
            return List.of();
        }
        if (loop.tick() - transfersAt < parts.ticks(haveArrived(view) ? 1 : TRANSFER_TIMEOUTS)) {
            return List.of();
        }
        LOG.info("node={} evens out the leaders by {} transfers", parts.self(), planned.size());
        transfers = planned;
        transfersAt = loop.tick();
        return planned;
    }

    /**
     * The next leader plans for itself. A former one would repeat its request until it finds a leader, and so remove
     * itself once more if it is added again meanwhile.
     */
    private Flux<RaftStatus> endOfLeadership() {
        return node.statuses().filter(status -> status.role() != Role.LEADER);
    }

    private boolean haveArrived(ClusterView view) {
        return transfers.stream()
                .allMatch(transfer -> view.reports().values().stream()
                        .anyMatch(report -> report.replicas()
                                        .getOrDefault(transfer.group(), HostReport.Replica.NOT_RUNNING)
                                        .leaderTerm()
                                > transfer.term()));
    }

    private void submit(String what, List<String> commands) {
        if (!commands.isEmpty()) {
            loop.attempt(
                    what,
                    node.submit(String.join("\n", commands))
                            .filter(result -> !result.equals(CatalogCodecs.DONE))
                            .doOnNext(reason -> LOG.warn("node={} cannot {}: {}", parts.self(), what, reason)));
        }
    }
}
