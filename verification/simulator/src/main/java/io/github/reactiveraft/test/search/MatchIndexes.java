package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.protocol.RaftCore;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads a core's matchIndex of each peer. No view or effect shows them, so it uses reflection. */
final class MatchIndexes {

    private MatchIndexes() {}

    static SortedMap<NodeId, Long> of(RaftCore core) {
        Map<?, ?> found = (Map<?, ?>) read(read(read(core, "state"), "commitment"), "matchIndexes");
        SortedMap<NodeId, Long> indexes = new TreeMap<>();
        found.forEach((peer, index) -> indexes.put((NodeId) peer, (Long) index));
        return indexes;
    }

    private static Object read(Object owner, String name) {
        try {
            return Fingerprint.handleOf(owner.getClass().getDeclaredField(name)).get(owner);
        } catch (NoSuchFieldException renamed) {
            // The search would report a RuntimeException as a violation by the member.
            throw new LinkageError("The search cannot read " + name + " of " + owner.getClass(), renamed);
        }
    }
}
