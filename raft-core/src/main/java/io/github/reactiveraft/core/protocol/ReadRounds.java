package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Confirms for reads that the leader still leads (thesis §6.4). A round is confirmed when a majority has answered, in
 * the leader's term, requests that were built after the round began. Each attempt is a new round, and the count
 * continues through all leaderships, so an answer to an earlier request never confirms a later round.
 *
 * <p>Otherwise: B answers a heartbeat of A, and the answer is delayed. B elects C, which commits a write. A client that
 * has seen the write reads from A. A trusts its role or the old answer, and returns the state before the write.
 */
final class ReadRounds {

    private final SortedMap<NodeId, Long> answered = new TreeMap<>();
    private long latest;
    private long confirmed;

    /** Drops the rounds of an earlier leadership. */
    void startLeading() {
        answered.clear();
        confirmed = latest;
    }

    /** The round that began last, 0 for none. Answers to requests that are built now count for it. */
    long latest() {
        return latest;
    }

    long begin() {
        return ++latest;
    }

    /** A peer answered a request that was built when this round was the latest. */
    void answered(NodeId peer, long round) {
        answered.merge(peer, round, Math::max);
    }

    /** The last round that is newly confirmed, with all before it; 0 if there is none. */
    long confirm(Quorum quorum, NodeId self) {
        long agreed = quorum.agreedIndex(node -> node.equals(self) ? latest : answered.getOrDefault(node, 0L));
        if (agreed <= confirmed) {
            return 0;
        }
        confirmed = agreed;
        return agreed;
    }
}
