package io.github.reactiveraft.core.runtime.internal.log;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;

/**
 * Where in the log this node has started: it tells the entries that the node replays or catches up on from new ones.
 *
 * <p>An old entry was committed when the node first heard of a leader. That alone is not enough, because the others go
 * on while this node connects. So an old entry was also in this node's log at the start, or was made before the start.
 * Only a leader that has led since before the start can tell the latter, because the log's time may jump when another
 * one takes over. In any doubt, an entry counts as new rather than being missed. On the loop only, unless a method says
 * so.
 */
public final class StartPoint {

    /** The log's time and a monotonic clock differ by less than one part in this many. */
    private static final int DRIFT = 100;

    private final NodeTime time;
    private final EntryId lastStored;
    private final long lastStoredTimestamp;
    private final Scheduler timers;
    private final Duration timeout;
    private final long startedAt;

    /**
     * The leader's term at the start, and the log's time then or a little earlier; 0 unless that leader has told them.
     */
    private long termAtStart;

    private long timestamp;

    /** The latest term in which this node has led, and from when. */
    private long ledTerm;

    private long ledSince;

    private long leaderTerm;
    private long leaderCommitIndex;
    private boolean hasLeaderTime;
    private boolean isKnown;
    private @Nullable Runnable waiter;

    /** In which term a node leads, and for how long. */
    public record Tenure(long term, long millis) {}

    /**
     * @param lastStored the end of the log at the start
     * @param timers runs on the loop
     * @param timeout for the leader's time
     */
    public StartPoint(NodeTime time, EntryId lastStored, long lastStoredTimestamp, Scheduler timers, Duration timeout) {
        this.time = time;
        this.lastStored = lastStored;
        this.lastStoredTimestamp = lastStoredTimestamp;
        this.timers = timers;
        this.timeout = timeout;
        this.startedAt = time.logNanos();
    }

    void onStep(Event event, RaftView view) {
        if (view.role() == Role.LEADER && view.term() != ledTerm) {
            ledTerm = view.term();
            ledSince = time.logNanos();
        }
        if (isKnown && leaderTerm > 0) {
            return;
        }
        if (view.role() == Role.LEADER) {
            onLeader(view.term(), 0, false);
        } else if (event instanceof Event.AppendReceived received
                && received.request().term() >= view.term()) {
            // Only a cluster with an id has handshakes with each leader.
            onLeader(
                    received.request().term(),
                    received.request().commitIndex(),
                    view.binding().hasId());
        }
    }

    /** A leader is known. Its first message counts: the entries of earlier terms are committed before it serves. */
    public void onLeader(long term, long commitIndex, boolean tellsTime) {
        if (term > leaderTerm) {
            leaderTerm = term;
            leaderCommitIndex = commitIndex;
        }
        if (hasLeaderTime || !tellsTime) {
            becomeKnown();
        }
    }

    /** What this node tells others; null unless it leads. */
    public @Nullable Tenure tenure(RaftView view) {
        return view.role() == Role.LEADER && view.term() == ledTerm
                ? new Tenure(ledTerm, TimeUnit.NANOSECONDS.toMillis(time.logNanos() - ledSince))
                : null;
    }

    /** The leader has just told the log's time. */
    public void onLeaderTime(long millis, @Nullable Tenure tenure) {
        if (hasLeaderTime) {
            return;
        }
        hasLeaderTime = true;
        long passed = millisSinceStart(time.logNanos());
        long longest = passed + passed / DRIFT + 1;
        if (tenure != null && tenure.millis() > longest) {
            termAtStart = tenure.term();
            timestamp = millis - longest;
        }
        if (leaderTerm > 0) {
            becomeKnown();
        }
    }

    private long millisSinceStart(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos - startedAt);
    }

    private void becomeKnown() {
        isKnown = true;
        Runnable waiting = waiter;
        waiter = null;
        if (waiting != null) {
            waiting.run();
        }
    }

    /** Whether {@link #isAfter} can be asked. */
    public boolean isKnown() {
        return isKnown;
    }

    /** Runs the task when this is known, or when the timeout has passed; there is one such task. */
    public void whenKnown(Runnable task) {
        if (waiter == null) {
            waiter = task;
            timers.schedule(this::becomeKnown, timeout.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** The monotonic time; from any thread. */
    public long nanos() {
        return time.logNanos();
    }

    /** Whether the entry is old. */
    public boolean isAfter(WatchPosition entry) {
        boolean wasStored = entry.index() <= lastStored.index()
                && entry.term() <= lastStored.term()
                && entry.timestamp() <= lastStoredTimestamp;
        return wasCommitted(entry) && (wasStored || wasMadeBefore(entry, timestamp));
    }

    /**
     * Whether the log up to this entry has no command that was submitted after a monotonic time. Entries without a
     * command repeat the timestamp before them, so a snapshot that ends with those of a new member is still old.
     */
    public boolean hasNoCommandSince(WatchPosition last, long nanos) {
        long passed = millisSinceStart(nanos);
        long since = timestamp + (wasCommitted(last) ? passed - passed / DRIFT : 0);
        return isAfter(last) || wasMadeBefore(last, since);
    }

    private boolean wasMadeBefore(WatchPosition entry, long millis) {
        return entry.term() < termAtStart || (entry.term() == termAtStart && entry.timestamp() < millis);
    }

    private boolean wasCommitted(WatchPosition entry) {
        return entry.term() < leaderTerm || entry.index() <= leaderCommitIndex;
    }
}
