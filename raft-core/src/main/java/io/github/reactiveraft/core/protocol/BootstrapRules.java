package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node that has nothing to lose may help to bootstrap a cluster.
 *
 * <p>Without these rules: B and C lose their disks, and start with their list of initial members. They are a majority,
 * so they bootstrap an empty cluster beside A, which has the data. A's handshake prevents that. If A is down, only a
 * strict bootstrap does.
 */
public final class BootstrapRules {

    private BootstrapRules() {}

    /**
     * What keeps a node from bootstrapping.
     *
     * @param nodes those that cause it
     */
    public record Obstacle(Kind kind, List<NodeId> nodes) {}

    /** The reasons not to bootstrap. */
    public enum Kind {
        /** Other nodes have a cluster, so this one can only join it. */
        CLUSTER_EXISTS,

        /** Other nodes would bootstrap with other initial members. */
        OTHER_MEMBERS,

        /** The bootstrap is strict, and initial members have not answered yet. */
        NO_ANSWER
    }

    /** Null if nothing is in the way, or if the node has data. */
    public static @Nullable Obstacle obstacle(RaftView view) {
        if (!view.isEmpty()) {
            return null;
        }
        List<NodeId> withData = nodes(view, told -> told.hasData() && !isBindingToOwnBootstrap(told, view));
        if (!withData.isEmpty()) {
            return new Obstacle(Kind.CLUSTER_EXISTS, withData);
        }
        if (view.log().lastIndex() > 0) {
            return null;
        }
        SortedSet<NodeId> initial = view.membership().voters();
        boolean isStrict = view.binding().options().isBootstrapStrict();
        // Among several members, the votes decide. One that is alone needs none, so it has to give way by itself.
        List<NodeId> differing = nodes(
                        view, told -> differs(told, initial) && told.receiver().isMember())
                .stream()
                .filter(node -> initial.size() == 1 || (isStrict && initial.contains(node)))
                .toList();
        if (!differing.isEmpty()) {
            return new Obstacle(Kind.OTHER_MEMBERS, differing);
        }
        List<NodeId> silent = new ArrayList<>(isStrict ? initial : List.of());
        silent.remove(view.self());
        silent.removeAll(nodes(view, told -> !differs(told, initial)));
        return silent.isEmpty() ? null : new Obstacle(Kind.NO_ANSWER, silent);
    }

    /**
     * Whether a peer is a leader that is still writing the cluster id which this node's log has too. Its data then show
     * no other cluster, and it has committed nothing. If it is lost just then, the others must still elect its
     * successor.
     */
    private static boolean isBindingToOwnBootstrap(Handshake told, RaftView view) {
        return !told.isBound()
                && told.cluster() != null
                && told.cluster().equals(view.binding().cluster());
    }

    /** Whether this node may vote for a candidate, as far as a bootstrap is concerned. */
    static boolean mayVoteFor(Sender candidate, EntryId lastEntry, RaftView view) {
        Handshake told = view.binding().handshakes().of(candidate);
        if (!view.isEmpty() || told == null || !lastEntry.equals(EntryId.NONE)) {
            return true;
        }
        return obstacle(view) == null && !differs(told, view.membership().voters());
    }

    /** A node that only joins has no list, and agrees with any. */
    public static boolean differs(Handshake told, SortedSet<NodeId> initial) {
        return !initial.isEmpty()
                && !told.initialMembers().isEmpty()
                && !told.initialMembers().equals(initial);
    }

    private static List<NodeId> nodes(RaftView view, Predicate<Handshake> condition) {
        return view.binding().handshakes().latest().stream()
                .filter(received -> condition.test(received.handshake()))
                .map(received -> received.from().node())
                .toList();
    }
}
