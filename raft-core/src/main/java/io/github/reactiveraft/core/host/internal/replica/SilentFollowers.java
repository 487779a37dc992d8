package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.NodeTime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The followers without which a leader has paused, during its whole leadership. For any thread. */
final class SilentFollowers {
    private final NodeTime time;
    private final Map<NodeId, Long> missedAt = new ConcurrentSkipListMap<>();

    SilentFollowers(NodeTime time) {
        this.time = time;
    }

    void missed(NodeId follower) {
        missedAt.putIfAbsent(follower, time.nanos());
    }

    void answered(NodeId follower) {
        missedAt.remove(follower);
    }

    Duration silence(NodeId follower) {
        Long since = missedAt.get(follower);
        return since == null ? Duration.ZERO : Duration.ofNanos(time.nanos() - since);
    }
}
