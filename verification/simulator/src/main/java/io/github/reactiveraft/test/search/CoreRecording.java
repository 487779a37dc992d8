package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.protocol.IdentityOptions;
import io.github.reactiveraft.core.protocol.RaftCore;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The disk from which a core has started, and its events since. A core cannot be copied, but it is deterministic, so a
 * replay gives an equal one.
 *
 * @param finishedWrites the id of the last write that has finished
 */
record CoreRecording(NodeId self, Recovered recovered, boolean isBound, List<Event> events, long finishedWrites) {

    private static final ClusterIdentity CLUSTER = ClusterIdentity.of(ClusterId.of(1, 1));
    private static final ClusterBindingState BOUND = ClusterBindingState.unbound(
                    Names.INCARNATION.drawn(), new IdentityOptions(1, 1, false, true, 1))
            .at(ClusterBindingState.Stage.BOUND, CLUSTER);
    private static final Handshake HANDSHAKE = new Handshake(
            CLUSTER,
            true,
            true,
            1,
            1,
            new TreeSet<>(),
            new Handshake.Listing(1, true, true, Names.INCARNATION.drawn()));

    /** A member that has the cluster's id gets the handshakes of its peers at once. */
    static CoreRecording start(NodeId self, Disk disk) {
        List<Event> handshakes = Names.peersOf(self).stream()
                .<Event>map(peer -> new Event.HandshakeReceived(Names.sender(peer), HANDSHAKE))
                .toList();
        return new CoreRecording(self, disk.recover(), disk.isBound(), disk.isBound() ? handshakes : List.of(), 0);
    }

    CoreRecording then(Event event) {
        List<Event> longer = new ArrayList<>(events);
        longer.add(event);
        long finished = event instanceof Event.Persisted persisted ? persisted.writeId() : finishedWrites;
        return new CoreRecording(self, recovered, isBound, List.copyOf(longer), finished);
    }

    RaftCore replay() {
        RaftCore core = isBound ? new RaftCore(self, recovered, BOUND) : new RaftCore(self, recovered);
        events.forEach(core::step);
        return core;
    }
}
