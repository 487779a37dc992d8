package io.github.reactiveraft.core.runtime.internal.leadership;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule.Callers;
import java.time.Duration;

/**
 * Keeps a group from handing over for speed again too soon. If the load makes each leader slow, no estimate can see
 * that, and only the cooldown keeps the leadership from circling. Each voter has a copy, which the leader updates as it
 * hands over. For one thread.
 */
public final class HandoverCooldown {

    private static final Duration FIRST = Duration.ofMinutes(2);

    private final NodeTime time;
    private final Succession succession;
    private Penalty last;
    private boolean isLifted;

    HandoverCooldown(NodeTime time, Succession succession) {
        this.time = time;
        this.succession = succession;
        this.last = Penalty.of(FIRST, 0, time.nanos());
    }

    public Duration timeLeft() {
        return isLifted ? Duration.ZERO : last.timeLeft(time.nanos());
    }

    /**
     * This member becomes the leader. The cooldown is lifted if the member was slow before it led, because the load is
     * not the cause then. It is also lifted if the member was put on probation meanwhile, because probations double as
     * well.
     *
     * @param callers where the callers of this leader are presumed to be
     */
    public void onLeading(NodeId self, Membership members, Callers callers) {
        isLifted = succession.wouldHandOver(self, members, callers)
                || succession.probations().hasBegunAfter(self, last.at());
    }

    /**
     * Begins the next cooldown, and returns its level.
     *
     * @param leastLevel the level that the leader has announced, because this member may have missed earlier cooldowns
     */
    public int begin(int leastLevel) {
        long now = time.nanos();
        last = Penalty.of(FIRST, Math.max(leastLevel, Math.max(0, last.levelAt(now)) + 1), now);
        isLifted = false;
        return last.level();
    }
}
