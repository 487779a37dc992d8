package io.github.reactiveraft.core.runtime.internal.leadership;

import io.github.reactiveraft.api.spi.NodeTime;
import java.time.Duration;

/**
 * Keeps a group from handing over for speed again too soon. If the load makes each leader slow, no estimate can see
 * that, and only this ends the round. Each voter has a copy, which the leader updates as it hands over. For one thread.
 */
public final class HandoverPause {

    private static final Duration FIRST = Duration.ofMinutes(2);

    private final NodeTime time;
    private Penalty last;

    HandoverPause(NodeTime time) {
        this.time = time;
        this.last = Penalty.of(FIRST, 0, time.nanos());
    }

    public Duration timeLeft() {
        return last.timeLeft(time.nanos());
    }

    /**
     * Begins the next pause, and returns its level.
     *
     * @param leastLevel as the leader has told it, because this member may have missed earlier ones
     */
    public int begin(int leastLevel) {
        long now = time.nanos();
        last = Penalty.of(FIRST, Math.max(leastLevel, Math.max(0, last.levelAt(now)) + 1), now);
        return last.level();
    }
}
