package io.github.reactiveraft.core.runtime.internal.identity;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.protocol.BootstrapRules;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.protocol.Handshake.Listing;
import io.github.reactiveraft.core.protocol.LatestHandshakes.Received;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What keeps this node from serving, as its own log and the handshakes of others show it. A node with data believes
 * only the committed membership of its own cluster. What strangers say concerns only a node that has nothing to lose,
 * or that has begun a cluster alone.
 *
 * @param members the members that the problem is about
 * @param isLasting whether the node's status reports it, because it may need an operator
 */
record IdentityProblem(ProblemCode code, List<NodeId> members, String sentence, boolean isLasting) {

    /** Null if there is none. */
    static @Nullable IdentityProblem of(RaftView view, boolean readmitsEmptyMembers) {
        ClusterIdentity cluster = view.binding().bound();
        if (cluster != null) {
            IdentityProblem sibling = cluster.isRestored() ? ofSibling(view, cluster) : ofFormerCluster(view, cluster);
            IdentityProblem rival = sibling == null && hasJustBeenRestored(view) ? ofRestored(view, cluster) : sibling;
            return rival != null ? rival : ofBound(view, cluster, readmitsEmptyMembers);
        }
        return view.isEmpty() ? ofEmpty(view, readmitsEmptyMembers) : null;
    }

    /** Whether the node alone has been restored or recovered, and has never led since. */
    static boolean hasJustBeenRestored(RaftView view) {
        ClusterIdentity cluster = view.binding().bound();
        return cluster != null
                && cluster.isRestored()
                && view.membership().voters().size() == 1
                && view.log().runs().isEmpty();
    }

    /**
     * The same cluster was restored or recovered on several nodes, and each has begun a cluster of its own. The one
     * that has got furthest goes on, and among equals that with the first name.
     */
    private static @Nullable IdentityProblem ofSibling(RaftView view, ClusterIdentity cluster) {
        if (!isRestoredAlone(view)) {
            return null;
        }
        Comparator<Received> furthest = Comparator.comparing(
                        (Received received) -> received.handshake().progress())
                .thenComparing(received -> received.from().node(), Comparator.reverseOrder());
        Received rival = view.binding().handshakes().latest().stream()
                .filter(received -> isSibling(received.handshake().cluster(), cluster))
                .max(furthest)
                .orElse(null);
        int ahead = rival == null ? -1 : rival.handshake().progress().compareTo(view.progress());
        if (rival == null || ahead < 0 || (ahead == 0 && rival.from().node().compareTo(view.self()) > 0)) {
            return null;
        }
        return problem(
                view,
                ProblemCode.OTHER_CLUSTER,
                true,
                " does not serve, because the same cluster was also restored or recovered on "
                        + rival.from().node()
                        + ", and each restore begins a cluster of its own. "
                        + (view.progress() == Handshake.Progress.UNUSED
                                ? "It has taken no writes"
                                : "It has led since, and may have writes of its own")
                        + ": move the directory of " + view.self()
                        + " aside, start it empty, and check with 'raft members' that it is added there. To keep "
                        + view.self() + " instead, do that with the other nodes, and restart it");
    }

    /**
     * A node whose settings list only itself bootstraps again after it has lost its disk, although the cluster may have
     * grown since. It learns that when a former peer asks for it. After a snapshot, such a node cannot be told from one
     * whose cluster has shrunk to it, so that stops too. A cluster that was restored from this one cannot be its former
     * one.
     */
    private static @Nullable IdentityProblem ofFormerCluster(RaftView view, ClusterIdentity cluster) {
        if (view.membership().members().size() != 1 || !view.membership().hasVoter(view.self())) {
            return null;
        }
        for (Received received : view.binding().handshakes().latest()) {
            Handshake told = received.handshake();
            long known = told.receiver().directory();
            if (told.isBound()
                    && !told.isBoundTo(cluster)
                    && !isRestoredFrom(told.cluster(), cluster)
                    && known != 0
                    && known != view.binding().directory()) {
                return problem(
                        view,
                        ProblemCode.OTHER_CLUSTER,
                        true,
                        " does not serve, because it is the only member of cluster " + cluster + ", but "
                                + received.from().node()
                                + " knows it with another directory as a member of cluster " + told.cluster()
                                + ". It has probably lost its disk and bootstrapped again. To return to that cluster, move the directory of "
                                + view.self()
                                + " aside, which may have writes of its own, and start it empty with all members in its settings. To keep its present cluster, stop the nodes of the other one, and restart "
                                + view.self());
            }
        }
        return null;
    }

    private static boolean isRestoredFrom(@Nullable ClusterIdentity other, ClusterIdentity own) {
        return other != null && other.parent().equals(Optional.of(own.id()));
    }

    /** Whether the node is the only voter of a restored cluster. */
    static boolean isRestoredAlone(RaftView view) {
        ClusterIdentity cluster = view.binding().bound();
        return cluster != null && cluster.isRestored() && view.progress() != Handshake.Progress.GROWN;
    }

    private static boolean isSibling(@Nullable ClusterIdentity other, ClusterIdentity own) {
        return other != null
                && other.isRestored()
                && !other.equals(own)
                && other.parent().equals(own.parent());
    }

    /**
     * A majority of the members that it is to have still runs another cluster. Most likely somebody has tried to repair
     * one member with a backup, and it would serve the old state beside them.
     */
    private static @Nullable IdentityProblem ofRestored(RaftView view, ClusterIdentity cluster) {
        SortedSet<NodeId> wanted = view.membership().end().voters();
        Map<String, List<NodeId>> others = view.binding().handshakes().latest().stream()
                .filter(received -> wanted.contains(received.from().node()))
                .filter(received ->
                        received.handshake().hasData() && !received.handshake().isBoundTo(cluster))
                .collect(Collectors.groupingBy(
                        received -> Objects.toString(received.handshake().cluster(), "without an id"),
                        TreeMap::new,
                        Collectors.mapping(received -> received.from().node(), Collectors.toList())));
        Map.Entry<String, List<NodeId>> majority = others.entrySet().stream()
                .filter(other -> 2 * other.getValue().size() > wanted.size())
                .findFirst()
                .orElse(null);
        if (majority == null) {
            return null;
        }
        return problem(
                view,
                ProblemCode.OTHER_CLUSTER,
                true,
                " does not begin cluster " + cluster + ", because " + majority.getValue() + " still run cluster "
                        + majority.getKey()
                        + ": to keep that one, move the directory of " + view.self()
                        + " aside and start it empty; to replace it, and lose"
                        + " what it has done since, stop all its nodes, move their directories aside and start them empty");
    }

    private static @Nullable IdentityProblem ofBound(
            RaftView view, ClusterIdentity cluster, boolean readmitsEmptyMembers) {
        NodeId self = view.self();
        long directory = view.binding().directory();
        Listing own = view.listing(self);
        Listing latest = own;
        for (Received received : view.binding().handshakes().latest()) {
            Listing told = received.handshake().receiver();
            boolean isLater = told.asOf() > latest.asOf() || (told.asOf() == latest.asOf() && told.isCommitted());
            latest = received.handshake().isBoundTo(cluster) && isLater ? told : latest;
        }
        if (latest.directory() == directory) {
            return own.directory() == directory
                    ? null
                    : problem(
                            view,
                            ProblemCode.CHANGING_MEMBERS,
                            false,
                            " is being added to cluster " + cluster
                                    + ": wait until it has the log, or check that the leader can reach it");
        }
        if (!latest.isCommitted() || !view.memberships().hasNamed(self, directory, latest.asOf())) {
            return null;
        }
        if (!latest.isMember()) {
            String when = own.isMember() ? " while it was away" : ", whose members are " + view.membership();
            return problem(
                    view,
                    ProblemCode.REMOVED,
                    true,
                    " was removed from the cluster" + when + ": stop it, or add it again");
        }
        return problem(
                view,
                ProblemCode.DATA_OUTDATED,
                true,
                " was re-added with another directory since it ran with this one: "
                        + (readmitsEmptyMembers
                                ? "wait until the leader has re-added it with this one, unless " + self
                                        + " still runs elsewhere"
                                : "start it with the directory that it had last, or remove it from the members and add it again"));
    }

    private static @Nullable IdentityProblem ofEmpty(RaftView view, boolean readmitsEmptyMembers) {
        List<Received> all = view.binding().handshakes().latest();
        Optional<Received> bound = all.stream()
                .filter(received -> received.handshake().isBound())
                .max(Comparator.comparing((Received received) ->
                                received.handshake().receiver().isMember())
                        .thenComparingLong(
                                received -> received.handshake().receiver().asOf()));
        if (bound.isPresent()) {
            return outside(view, bound.get(), readmitsEmptyMembers);
        }
        SortedSet<NodeId> initial = view.membership().voters();
        String others = all.stream()
                .filter(received -> BootstrapRules.differs(received.handshake(), initial))
                .map(received -> "; " + received.from().node() + " with "
                        + received.handshake().initialMembers())
                .collect(Collectors.joining());
        if (!others.isEmpty() && view.log().lastIndex() == 0) {
            return problem(
                    view,
                    ProblemCode.DIFFERENT_MEMBERS,
                    true,
                    " cannot bootstrap a cluster with nodes that were given other initial members (" + view.self()
                            + " with " + initial + others + "): correct the lists, and start those nodes again");
        }
        BootstrapRules.Obstacle obstacle = BootstrapRules.obstacle(view);
        return obstacle == null || obstacle.kind() != BootstrapRules.Kind.NO_ANSWER
                ? null
                : new IdentityProblem(
                        ProblemCode.NOT_STARTED,
                        obstacle.nodes(),
                        view.self()
                                + " is empty, and bootstraps a cluster only when all initial members answer: start "
                                + obstacle.nodes() + ", or correct the addresses",
                        false);
    }

    private static IdentityProblem outside(RaftView view, Received member, boolean readmitsEmptyMembers) {
        Listing listing = member.handshake().receiver();
        String cluster = "cluster " + member.handshake().cluster() + ", to which "
                + member.from().node() + " belongs";
        if (!listing.isMember()) {
            return problem(
                    view,
                    ProblemCode.NOT_ADDED,
                    false,
                    " waits to be added to " + cluster
                            + ": run 'raft members --add' on that cluster, or 'raft hosts add' for a host; listing it in the settings is not enough");
        }
        if (listing.directory() == 0 || listing.directory() == view.binding().directory()) {
            return problem(
                    view,
                    ProblemCode.NOT_ADDED,
                    false,
                    " waits to be admitted by the leader of " + cluster
                            + ": keep the other members running, and check that they can reach it");
        }
        String remedy = readmitsEmptyMembers
                ? "the leader re-adds it as soon as a majority of the others runs"
                : "remove it from the members and add it again";
        return problem(
                view,
                ProblemCode.DATA_LOST,
                true,
                " does not count towards the quorum, because it lost its data or has the wrong directory (it is empty, but "
                        + cluster
                        + ", knows it with another one): start it with the directory that it had before, or under another name if "
                        + view.self() + " runs elsewhere; if that directory is lost, "
                        + remedy
                        + "; if a majority has lost its data, recover by force (raft log unsafe-recover, or unsafe-recover-host) on a member that has its own, or restore a backup");
    }

    private static IdentityProblem problem(RaftView view, ProblemCode code, boolean isLasting, String predicate) {
        return new IdentityProblem(code, List.of(view.self()), view.self() + predicate, isLasting);
    }
}
