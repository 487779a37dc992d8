package io.github.reactiveraft.core.runtime.internal.log;

import io.github.reactiveraft.api.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The log's time, as this member would set it if it led: the timestamp of the latest entry, plus what has passed since
 * by a clock that nobody can set. It starts from the wall clock and later follows it only slowly, so that a lease keeps
 * its length even if somebody sets the clocks. This class reads no clock itself: callers pass monotonic nanoseconds,
 * and milliseconds since the epoch.
 */
public final class LogClock {

    /** The wall clock may speed up or slow down the log's time by one part in this many. */
    static final int CORRECTION = 200;

    /** Clocks of running members differ by less than one part in this many, including that correction. */
    private static final int DRIFT = 100;

    /** No cluster is stopped for longer: a wall clock that says so is wrong. */
    private static final long LONGEST_STOP = Duration.ofDays(3_650).toMillis();

    /** Wall clocks that differ by more than this cannot both be right. */
    static final long FAR_MILLIS = Duration.ofMinutes(1).toMillis();

    /** While the time is uncertain: for each member, its own time in milliseconds at the monotonic time 0. */
    private final Map<NodeId, Long> opinions = new TreeMap<>();

    /** In nanoseconds since the epoch, as of {@link #updatedAt}. */
    private long time;

    private long updatedAt;
    /** Whether no entry has a timestamp yet. */
    private boolean isEmpty;
    /** Whether the time comes only from the wall clock, or from entries that were removed. */
    private boolean isUncertain = true;

    /** When the time was taken from a wall clock, here or on the member that has told it. */
    private long runningSince;

    /** While the time is uncertain: the timestamp of the last entry, in milliseconds; 0 if that one was removed. */
    private long lastTimestamp;

    /**
     * The time as one member keeps it.
     *
     * @param ageMillis for how long it has run since it was taken from a wall clock; {@link Long#MAX_VALUE} if a leader
     *     has used it, and -1 if the log has no time yet
     */
    public record Reading(long millis, long ageMillis) {}

    /** @param lastTimestamp of the last entry, 0 if there is none; only the wall clock knows how long ago that was */
    public LogClock(long lastTimestamp, long nanos, long wallMillis) {
        boolean isCredible = wallMillis - lastTimestamp <= LONGEST_STOP;
        this.isEmpty = lastTimestamp == 0;
        this.time = toNanos(isCredible ? Math.max(lastTimestamp, wallMillis) : lastTimestamp);
        this.updatedAt = nanos;
        this.runningSince = nanos;
        this.lastTimestamp = lastTimestamp;
    }

    /** Dates after the year 2262 count as the last one that fits. */
    private static long toNanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(Math.max(0, millis));
    }

    /** The timestamp for a new entry, in milliseconds since the epoch. */
    public long now(long nanos, long wallMillis) {
        long wall = toNanos(wallMillis);
        if (isEmpty) {
            time = wall;
            updatedAt = nanos;
        } else {
            long maxChange = advance(nanos) / CORRECTION;
            time += Math.max(-maxChange, Math.min(maxChange, wall - time));
        }
        return TimeUnit.NANOSECONDS.toMillis(time);
    }

    private long advance(long nanos) {
        long passed = nanos - updatedAt;
        updatedAt = nanos;
        time += passed;
        return passed;
    }

    /** What to tell other members. */
    Reading reading(long nanos) {
        return new Reading(TimeUnit.NANOSECONDS.toMillis(time + nanos - updatedAt), ageMillis(nanos));
    }

    private long ageMillis(long nanos) {
        return isEmpty ? -1 : isUncertain ? TimeUnit.NANOSECONDS.toMillis(nanos - runningSince) : Long.MAX_VALUE;
    }

    /** Another member has told its time. If that too comes from a wall clock, and is far off, it is only an opinion. */
    void heard(NodeId member, Reading other, long nanos) {
        if (isUncertain && !isEmpty && other.ageMillis() >= 0 && other.ageMillis() != Long.MAX_VALUE) {
            opinions.put(member, other.millis() - TimeUnit.NANOSECONDS.toMillis(nanos));
            if (Math.abs(other.millis() - reading(nanos).millis()) > FAR_MILLIS) {
                return;
            }
        }
        follow(other, nanos);
    }

    /**
     * Before a leader uses an uncertain time, takes the latest one that a majority has reached, or the earliest one
     * that it knows. So one wall clock that is ahead cannot expire anything.
     */
    void agree(NodeId self, int majority, long nanos) {
        if (!isUncertain || opinions.isEmpty()) {
            return;
        }
        long passed = TimeUnit.NANOSECONDS.toMillis(nanos);
        long present = reading(nanos).millis();
        opinions.putIfAbsent(self, present - passed);
        List<Long> latestFirst =
                opinions.values().stream().sorted(Comparator.reverseOrder()).toList();
        long agreed = latestFirst.get(Math.min(majority, latestFirst.size()) - 1) + passed;
        if (Math.abs(agreed - present) > FAR_MILLIS) {
            time = toNanos(Math.max(agreed, lastTimestamp));
            updatedAt = nanos;
        }
    }

    /**
     * Takes over the time of a member that has kept it for longer: wall clocks need not agree, and that one has run on.
     * It may have been cut off, though, and not know the last entry.
     */
    void follow(Reading other, long nanos) {
        if (other.ageMillis() > ageMillis(nanos)) {
            time = toNanos(Math.max(other.millis(), lastTimestamp));
            updatedAt = nanos;
            isEmpty = false;
            isUncertain = other.ageMillis() != Long.MAX_VALUE;
            runningSince = isUncertain ? nanos - toNanos(other.ageMillis()) : runningSince;
        }
    }

    /**
     * Takes over the time of the current leader. The two differ if this member ran on while all others were restarted,
     * or has missed how the leader's wall clock corrected the time. If it kept its own and led later, the log's time
     * would jump.
     *
     * @param askedAt the leader has read its time since, so a lead of up to the round trip is no disagreement
     */
    void followLeader(Reading leader, long askedAt, long nanos) {
        follow(leader, nanos);
        if (leader.ageMillis() == Long.MAX_VALUE) {
            advance(nanos);
            long told = toNanos(leader.millis());
            time = Math.max(told, Math.min(time, told + (nanos - askedAt)));
        }
    }

    /** This member leads, and a new entry got the latest result of {@link #now}. */
    void used() {
        opinions.clear();
        isEmpty = false;
        isUncertain = false;
    }

    /** An entry with this timestamp was written, however old: the time is not earlier. */
    void advanceTo(long timestamp, long nanos) {
        isEmpty &= timestamp == 0;
        lastTimestamp = timestamp;
        advance(nanos);
        time = Math.max(time, toNanos(timestamp));
    }

    /**
     * The current leader's new entry was written. Its timestamp replaces an uncertain time. It may have arrived late,
     * though, so it sets a certain one back by no more than the drift.
     */
    void followLeader(long timestamp, long nanos) {
        long passed = advance(nanos);
        long earliest = isUncertain ? 0 : time - passed / DRIFT;
        time = Math.max(earliest, toNanos(timestamp));
        used();
    }

    /** The entries that had set the time were removed. */
    void setUncertain() {
        lastTimestamp = 0;
        isUncertain = true;
    }
}
