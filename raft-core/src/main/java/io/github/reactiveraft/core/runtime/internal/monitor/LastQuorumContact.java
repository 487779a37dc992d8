package io.github.reactiveraft.core.runtime.internal.monitor;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * When this node last had a sign of a majority: its answers, or a leader's request. Written on the loop, read on any
 * thread.
 */
final class LastQuorumContact {

    private final NodeTime time;
    private final long startedAt;
    private final Map<NodeId, Long> answeredAt = new ConcurrentSkipListMap<>();
    private volatile long ledAt;
    private volatile boolean wasLed;
    private long ownTerm;

    LastQuorumContact(NodeTime time) {
        this.time = time;
        this.startedAt = time.nanos();
        this.ledAt = startedAt;
    }

    void leaderHeard() {
        ledAt = time.nanos();
        wasLed = true;
    }

    /** This node took a step as the leader. Its election was the first answer of a majority. */
    void leading(Event event, RaftView view) {
        if (view.term() != ownTerm) {
            ownTerm = view.term();
            leaderHeard();
            answeredAt.clear();
        }
        if (event instanceof Event.AppendAnswered answer && view.recognises(answer.from())) {
            answeredAt.put(answer.from().node(), time.nanos());
        }
    }

    /** Whether this node has had a leader since it started. */
    boolean wasLed() {
        return wasLed;
    }

    Duration silence(RaftView view) {
        long now = time.nanos();
        long silence = now - ledAt;
        if (!view.membership().voters().isEmpty()) {
            // As times before now, so that the latest is the highest, like an index.
            long agreed = new Quorum(view.membership())
                    .agreedIndex(node -> node.equals(view.self()) ? 0 : answeredAt.getOrDefault(node, startedAt) - now);
            silence = Math.min(silence, -agreed);
        }
        return Duration.ofNanos(Math.max(0, silence));
    }
}
