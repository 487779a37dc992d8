package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Sender;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the record of members' latest starts, which reveals an old copy of a directory, within the room that the hard
 * state has on disk. Voters come first: a learner that has forgotten something does no harm.
 */
final class KnownIncarnations {

    private static final int MAX_BYTES = 3_900;

    /** The length of the name, and three numbers. */
    private static final int BYTES_BESIDE_NAME = Short.BYTES + 3 * Long.BYTES;

    private KnownIncarnations() {}

    /**
     * The hard state with this start; null if there is no room for it.
     *
     * @param hasId whether the membership names all directories, so that nothing is kept of other nodes
     */
    static @Nullable HardState with(HardState state, Sender from, Membership members, boolean hasId) {
        SortedMap<NodeId, Incarnation> known = new TreeMap<>(state.incarnations());
        known.put(from.node(), from.incarnation());
        if (hasId || !fits(known)) {
            known.keySet().removeIf(node -> !members.hasMember(node) && !node.equals(from.node()));
        }
        if (!fits(known) && members.hasVoter(from.node())) {
            known.keySet().removeIf(node -> !members.hasVoter(node));
        }
        return fits(known) || state.incarnations().containsKey(from.node())
                ? new HardState(state.term(), state.votedFor(), known)
                : null;
    }

    private static boolean fits(SortedMap<NodeId, Incarnation> known) {
        return known.keySet().stream()
                        .mapToInt(node -> BYTES_BESIDE_NAME + node.value().length())
                        .sum()
                <= MAX_BYTES;
    }
}
