package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.time.Duration;

/** Whether a peer for which the leader keeps its log still gets closer to its goal. On the loop only. */
final class ProgressTimeout {

    /** Enough for a restart. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final int LEAST_ELECTION_TIMEOUTS = 10;

    private final NodeTime time;
    private final long timeoutNanos;
    private long leastLeft = Long.MAX_VALUE;
    private long advancedAt;

    ProgressTimeout(GroupContext group) {
        time = group.time();
        timeoutNanos = Math.max(
                TIMEOUT.toNanos(),
                LEAST_ELECTION_TIMEOUTS * group.timing().electionTimeoutMax().toNanos());
        advancedAt = time.nanos();
    }

    /** @param left how much the peer still lacks, in any unit; zero if it keeps up */
    boolean hasStalledAt(long left) {
        if (left < leastLeft || left == 0) {
            leastLeft = left;
            advancedAt = time.nanos();
        }
        return time.nanos() - advancedAt > timeoutNanos;
    }
}
