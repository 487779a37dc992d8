package io.github.reactiveraft.cli.connection;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.session.ProblemCode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The connection to a whole cluster, and what that looked like when it was made. Single nodes are hosts with one group.
 *
 * @param members the client of the catalog, or of the one group
 * @param catalog null for single nodes
 */
public record Hosts(
        HostClient client,
        RaftClient<?, ?, ?> members,
        Placement placement,
        @Nullable Diagnosis catalog,
        @Nullable String clusterId) {

    /** The name and the kind under which the group of single nodes is listed, because they do not tell their kind. */
    public static final String MAIN = "main";

    public HostAdmin admin() {
        return client.admin();
    }

    public boolean hasCatalog() {
        return catalog != null;
    }

    /** False also while single nodes are becoming hosts, when the catalog does not list their group yet. */
    boolean lacksMain() {
        return placement.mainGroup().isEmpty()
                && (!placement.groups().isEmpty() || (catalog != null && catalog.isHealthy()));
    }

    /**
     * Like {@link #lacksMain}, but also true if an unhealthy catalog lists no group. That list may be incomplete, which
     * is good enough for a report of the problems, but not for work on all groups.
     */
    Mono<Boolean> showsNoMain() {
        return lacksMain() || !placement.groups().isEmpty() || catalog == null
                ? Mono.just(lacksMain())
                : report().map(Hosts::adoptsNothing);
    }

    /** Whether hosts give reports, and none of them has the data of a single node. */
    private static boolean adoptsNothing(ClusterReport report) {
        return report.members().stream().anyMatch(member -> member.release() != null)
                && report.problems().stream()
                        .flatMap(ListedProblem::failures)
                        .noneMatch(problem -> problem.code() == ProblemCode.ADOPTING);
    }

    /** Asks all members. */
    public Mono<ClusterReport> report() {
        return ClusterReport.ask(members.admin(), placement, catalog, clusterId);
    }

    /** The same connection, with what the cluster looks like now. */
    public Mono<Hosts> refreshed() {
        Mono<Diagnosis> ofCatalog = hasCatalog() ? members.admin().diagnose() : Mono.empty();
        return admin().placement()
                .zipWith(ofCatalog.singleOptional())
                .zipWhen(
                        answered -> idOf(members),
                        (now, id) -> new Hosts(
                                client, members, now.getT1(), now.getT2().orElse(null), id.orElse(null)));
    }

    /** The id that a client knows at present. */
    static Mono<Optional<String>> idOf(RaftClient<?, ?, ?> client) {
        return client.clusterIds()
                .map(id -> Optional.of(id.toString()))
                .mergeWith(Mono.just(Optional.empty()))
                .next();
    }

    /** The group or all shards of a name; empty if there are none. */
    public List<GroupStatus> groups(String name) {
        GroupStatus exact = placement.groups().get(name);
        if (exact != null && exact.spec().shards() > 1) {
            throw new IllegalArgumentException(name + " is one shard, and this command works on all of them: name "
                    + exact.spec().name());
        }
        return placement.groups().values().stream()
                .filter(group -> group.spec().name().equals(name))
                .toList();
    }

    public void requireUp(NodeId id) {
        HostStatus host = placement.hosts().get(id);
        if (host == null || !host.isUp()) {
            throw ConnectedCommand.refused(id + " does not run in this cluster: start it, or use another host");
        }
    }

    public GroupSpec spec(String name) {
        return groups(name).stream()
                .findFirst()
                .map(GroupStatus::spec)
                .orElseThrow(
                        () -> ConnectedCommand.refused("There is no group " + name + ": 'raft groups' lists them"));
    }
}
