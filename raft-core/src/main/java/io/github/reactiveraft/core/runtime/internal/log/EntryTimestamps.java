package io.github.reactiveraft.core.runtime.internal.log;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Effect.Persist;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendReceived;
import io.github.reactiveraft.core.protocol.Event.Proposed;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the timestamps of entries that this node proposes, and learns the log's time from entries of other leaders.
 * Warns once if it is far from this machine's wall clock. On the loop only.
 */
public final class EntryTimestamps implements StepObserver {

    private static final Logger LOG = LoggerFactory.getLogger(EntryTimestamps.class);

    /** Warns at most once in this time, as somebody may set a clock back and forth. */
    private static final long QUIET_NANOS = Duration.ofHours(1).toNanos();

    private final GroupContext group;
    private final LogClock logClock;
    private final StartPoint start;
    /** The log's time in milliseconds at the monotonic time 0, for other threads. Valid if {@code isKnown}. */
    private volatile long originMillis;
    /** The {@code logNanos()} at which the origin was noted. */
    private volatile long notedAt;
    /** Whether this member has written a new entry, whose timestamp was the present time. */
    private volatile boolean isKnown;

    private boolean hasWarned;
    private long warnedAt;

    /** @param lastTimestamp of the last entry, 0 if there is none */
    public EntryTimestamps(GroupContext group, EntryId last, long lastTimestamp) {
        // A handshake that got lost is repeated within two election timeouts.
        Duration timeout = group.timing().electionTimeoutMax().multipliedBy(3);
        this.start = new StartPoint(group.time(), last, lastTimestamp, group.loop(), timeout);
        this.group = group;
        this.logClock = new LogClock(
                lastTimestamp, group.time().logNanos(), group.time().wallMillis());
    }

    public StartPoint start() {
        return start;
    }

    /** The timestamp for new entries, in milliseconds since the epoch. */
    public long now() {
        long nanos = group.time().logNanos();
        long wallMillis = group.time().wallMillis();
        long now = logClock.now(nanos, wallMillis);
        compare(now, nanos, wallMillis);
        return now;
    }

    /** What to tell other members of the time. A leader tells what a new entry would get. */
    public LogClock.Reading reading(boolean isLeader) {
        if (isLeader) {
            logClock.now(group.time().logNanos(), group.time().wallMillis());
        }
        return logClock.reading(group.time().logNanos());
    }

    /** A member of the same cluster has just told its time. */
    public void heard(NodeId member, LogClock.Reading other) {
        logClock.heard(member, other, group.time().logNanos());
    }

    /** The current leader has told its time, in answer to a request at this {@code logNanos()}. */
    public void heardLeader(LogClock.Reading leader, long askedAt) {
        long nanos = group.time().logNanos();
        logClock.followLeader(leader, askedAt, nanos);
        note(logClock.reading(nanos).millis(), nanos);
    }

    @Override
    public void onStep(Event event, List<Effect> effects, RaftView view) {
        for (Effect effect : effects) {
            if (effect instanceof Persist write) {
                written(event, write);
            }
        }
        if (view.role() == Role.LEADER) {
            logClock.agree(
                    group.self(),
                    view.membership().voters().size() / 2 + 1,
                    group.time().logNanos());
        }
        start.onStep(event, view);
        group.observer().onStep(event, effects, view);
    }

    private void written(Event event, Persist write) {
        SnapshotAdoption adoption = write.adoption();
        if (adoption != null) {
            logClock.advanceTo(adoption.snapshot().timestamp(), group.time().logNanos());
        }
        if (write.truncateFrom() > 0) {
            logClock.setUncertain();
        }
        if (event instanceof Proposed) {
            logClock.used();
        } else if (!write.entries().isEmpty()) {
            learn(event, write.entries());
        }
    }

    private void learn(Event event, EntryBatch entries) {
        long last = entries.lastIndex();
        long timestamp = entries.timestamp(last);
        // These only repeat the timestamp of the entry before them.
        boolean isRepeated = entries.type(last) == EntryType.NOOP || entries.type(last) == EntryType.MEMBERSHIP;
        if (!isRepeated
                && event instanceof AppendReceived received
                && received.request().term() == entries.term(last)
                && received.request().commitIndex() < last) {
            // Not committed yet: so the entry is new, and its timestamp is the present time.
            long nanos = group.time().logNanos();
            logClock.followLeader(timestamp, nanos);
            // The clock is compared, and not the timestamp, which is old if the entry has waited for a paused process.
            compare(logClock.reading(nanos).millis(), nanos, group.time().wallMillis());
        } else {
            logClock.advanceTo(timestamp, group.time().logNanos());
        }
    }

    private void compare(long logMillis, long nanos, long wallMillis) {
        note(logMillis, nanos);
        isKnown = true;
        long ahead = logMillis - wallMillis;
        boolean isFar = Math.abs(ahead) > LogClock.FAR_MILLIS;
        if (isFar && !hasWarned) {
            hasWarned = true;
            warnedAt = nanos;
            LOG.warn("node={} {}", group.logName(), describe(ahead));
        } else if (!isFar && nanos - warnedAt > QUIET_NANOS) {
            hasWarned = false;
        }
    }

    private void note(long logMillis, long nanos) {
        originMillis = logMillis - TimeUnit.NANOSECONDS.toMillis(nanos);
        notedAt = nanos;
    }

    /** About the timestamp that a new entry would get now, once this member has written one. From any thread. */
    public long estimate() {
        return originMillis + TimeUnit.NANOSECONDS.toMillis(group.time().logNanos());
    }

    /**
     * Says how far the timestamp that a new entry would get now is from the wall clock; null if they are about the
     * same. From any thread.
     */
    @Nullable
    public String problem() {
        long nanos = group.time().logNanos();
        long ahead = originMillis
                + TimeUnit.NANOSECONDS.toMillis(nanos)
                - group.time().wallMillis();
        long left = Math.abs(ahead) - TimeUnit.NANOSECONDS.toMillis(nanos - notedAt) / LogClock.CORRECTION;
        return isKnown && left > LogClock.FAR_MILLIS ? describe(Long.signum(ahead) * left) : null;
    }

    private static String describe(long aheadMillis) {
        return "the log's time is " + Math.round(Math.abs(aheadMillis) / 1_000.0) + " s "
                + (aheadMillis > 0 ? "ahead of" : "behind")
                + " this machine's wall clock, as a member's clock is wrong or was set, and follows the leader's"
                + " clock by at most " + 1_000 / LogClock.CORRECTION
                + " ms a second: check the clocks of all members, and if they are right, wait";
    }
}
