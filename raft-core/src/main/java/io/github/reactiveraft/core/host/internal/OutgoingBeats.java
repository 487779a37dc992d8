package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.host.internal.replica.IdleBeat;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sorts the beats of one interval by their receivers, unless they are those of the interval before. On the host's loop
 * only.
 */
final class OutgoingBeats {

    private final List<IdleBeat> beats = new ArrayList<>();
    private final List<List<NodeId>> receivers = new ArrayList<>();
    private final SortedMap<NodeId, List<IdleBeat>> byHost = new TreeMap<>();
    private int count;
    private boolean isChanged;

    /** The same beat always has the same members. */
    void add(IdleBeat beat, List<NodeId> members) {
        if (count == beats.size() || !beat.isSame(beats.get(count))) {
            dropRest();
            beats.add(beat);
            receivers.add(members);
        }
        count++;
    }

    /** All beats of this interval were added. */
    void finish() {
        if (count < beats.size()) {
            dropRest();
        }
        if (isChanged) {
            byHost.clear();
            for (int i = 0; i < count; i++) {
                for (NodeId host : receivers.get(i)) {
                    byHost.computeIfAbsent(host, first -> new ArrayList<>()).add(beats.get(i));
                }
            }
        }
        count = 0;
        isChanged = false;
    }

    private void dropRest() {
        beats.subList(count, beats.size()).clear();
        receivers.subList(count, receivers.size()).clear();
        isChanged = true;
    }

    /** The list never changes. */
    List<IdleBeat> to(NodeId host) {
        return byHost.getOrDefault(host, List.of());
    }
}
