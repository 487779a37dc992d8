package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The peers with which only one of the two connections works. Each member opens its own connection to each other one,
 * so a firewall, a NAT or a wrong address breaks one and leaves the other. A peer that is down is not listed here. For
 * any thread.
 */
public final class OneWayPeers {

    private final Set<NodeId> notCallable = new ConcurrentSkipListSet<>();
    private final Set<NodeId> notCalling = new ConcurrentSkipListSet<>();

    /** The counts of answers and requests of each node that has been a member since this one started. */
    private final Map<NodeId, Signs> signs = new ConcurrentSkipListMap<>();

    private record Signs(AtomicLong answerCount, AtomicLong requestCount) {}

    /** Any answer of a peer proves this node's connection to it. */
    public void noteAnswer(NodeId peer) {
        signsOf(peer).answerCount().incrementAndGet();
    }

    /** Any request of a peer proves its connection to this node. */
    public void noteRequest(NodeId peer) {
        signsOf(peer).requestCount().incrementAndGet();
    }

    /** Returns a test of whether an answer of the peer has come since this call. */
    public BooleanSupplier outgoingProof(NodeId peer) {
        return growth(signsOf(peer).answerCount());
    }

    /** Returns a test of whether a request of the peer has come since this call. */
    public BooleanSupplier incomingProof(NodeId peer) {
        return growth(signsOf(peer).requestCount());
    }

    private static BooleanSupplier growth(AtomicLong count) {
        long before = count.get();
        return () -> count.get() != before;
    }

    private Signs signsOf(NodeId peer) {
        return signs.computeIfAbsent(peer, id -> new Signs(new AtomicLong(), new AtomicLong()));
    }

    /** Whether this node gets the peer's requests, but its own requests to that peer get no answer. */
    public boolean cannotCall(NodeId peer) {
        return notCallable.contains(peer);
    }

    /** Whether the peer answers this node, but its own requests do not get through. */
    public boolean cannotBeCalledBy(NodeId peer) {
        return notCalling.contains(peer);
    }

    /** Notes whether this node's connection to a peer is broken. */
    public void noteOutgoing(NodeId peer, boolean isBroken) {
        if (isBroken) {
            notCallable.add(peer);
        } else {
            notCallable.remove(peer);
        }
    }

    /** Notes whether a peer's connection to this node is broken, and returns whether that is news. */
    public boolean noteIncoming(NodeId peer, boolean isBroken) {
        return isBroken ? notCalling.add(peer) : notCalling.remove(peer);
    }

    /** Forgets all peers. */
    public void clear() {
        notCallable.clear();
        notCalling.clear();
    }
}
