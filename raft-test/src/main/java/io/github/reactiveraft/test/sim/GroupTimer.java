package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells when the next wake-up of a group is due. It only listens to what the leader asks its state machine and to the
 * timestamps that it proposes, so it calls no state machine at a moment when a node would not.
 */
final class GroupTimer {

    /** The leader's wall clock speeds up or slows down the log time by at most one part in this many. */
    private static final int CORRECTION = 200;

    /** Later than any simulation ends, and still a number of nanoseconds. */
    private static final Duration FAR = Duration.ofDays(250 * 365);

    private final Map<NodeId, Optional<Instant>> wakeups = new HashMap<>();
    private final Map<NodeId, Long> commitIndexes = new HashMap<>();
    private @Nullable NodeId leader;
    private boolean isLed;
    private long term;
    private long commitIndex;
    private long changeCount;
    private @Nullable Reading reading;

    /** The log time when a leader's clock showed these nanoseconds, and how far its wall clock was ahead of that. */
    private record Reading(Instant logTime, NodeTime clock, long logNanos, long wallAheadMillis) {}

    void onStep(NodeId node, NodeTime clock, Event event, RaftView view) {
        commitIndexes.put(node, view.commitIndex());
        if (view.role() != Role.LEADER || view.term() < term) {
            isLed &= !node.equals(leader);
            return;
        }
        changeCount += view.term() != term || view.commitIndex() != commitIndex ? 1 : 0;
        leader = node;
        isLed = true;
        term = view.term();
        commitIndex = view.commitIndex();
        if (event instanceof Event.Proposed proposed) {
            long millis = proposed.timestamp();
            reading = new Reading(Instant.ofEpochMilli(millis), clock, clock.logNanos(), clock.wallMillis() - millis);
            changeCount++;
        }
    }

    void onWakeup(NodeId node, Optional<Instant> next) {
        wakeups.put(node, next);
    }

    void onApplied() {
        changeCount++;
    }

    /** This node has no replica any more. */
    void onEnded(NodeId node) {
        commitIndexes.remove(node);
        isLed &= !node.equals(leader);
    }

    /** Whether there is a leader, and all replicas know what it has committed. */
    boolean isSettled() {
        return isLed && commitIndexes.values().stream().allMatch(index -> index >= commitIndex);
    }

    /** Grows with each election, and whenever entries are proposed, committed or applied. */
    long changeCount() {
        return changeCount;
    }

    /** Zero or less if the wake-up is due, and {@link Long#MAX_VALUE} if there is none. */
    long nanosUntilWakeup() {
        Optional<Instant> due = leader == null ? Optional.empty() : wakeups.getOrDefault(leader, Optional.empty());
        if (due.isEmpty()) {
            return Long.MAX_VALUE;
        }
        if (reading == null || !due.get().isAfter(reading.logTime())) {
            return 0;
        }
        long logNanos = (due.get().isAfter(reading.logTime().plus(FAR))
                        ? FAR
                        : Duration.between(reading.logTime(), due.get()))
                .toNanos();
        long wallAhead = Duration.ofMillis(reading.wallAheadMillis()).toNanos();
        long gained = Math.max(-logNanos / (CORRECTION - 1), Math.min(logNanos / (CORRECTION + 1), wallAhead));
        return logNanos - gained - (reading.clock().logNanos() - reading.logNanos());
    }
}
