package io.github.reactiveraft.core.runtime.internal.group;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets one replica of a process at a time collect the parts of a large transaction, because after a start all might
 * have one in their logs. A replica that makes no progress, as on a disk that hangs, loses the turn. For any thread.
 */
final class JoinTurn {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private volatile @Nullable HeapAccount holder;

    /** Each replica has a clock of its own, so each measures for itself how long the holder has stood still. */
    private final Map<HeapAccount, Long> waitingSince = new LinkedHashMap<>();

    /** Called before each step, with the time on the replica's clock. */
    synchronized boolean tryTake(HeapAccount replica, long nanos) {
        if (holder != null
                && !replica.equals(holder)
                && nanos - waitingSince.computeIfAbsent(replica, first -> nanos) < TIMEOUT.toNanos()) {
            return false;
        }
        waitingSince.clear();
        holder = replica;
        return true;
    }

    void end(HeapAccount replica) {
        if (replica.equals(holder)) {
            synchronized (this) {
                holder = replica.equals(holder) ? null : holder;
            }
        }
    }
}
