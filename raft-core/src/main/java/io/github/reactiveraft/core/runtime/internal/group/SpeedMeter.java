package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.internal.leadership.Evidence;
import io.github.reactiveraft.core.runtime.internal.leadership.Figures;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import reactor.core.publisher.Mono;

/** Measures how fast this node's disk and process are. All groups of a host share one. For any thread. */
public final class SpeedMeter {

    /** Snapshots excuse a member's slowness for at most this long in a row, because a slow disk also prolongs them. */
    private static final Duration LONGEST_EXCUSE = Duration.ofMinutes(1);

    private static final double SECOND = Duration.ofSeconds(1).toNanos();

    private final NodeTime time;
    private final AtomicLong writeCount = new AtomicLong();
    private final AtomicLong writeNanos = new AtomicLong();
    private final AtomicLong longestWrite = new AtomicLong();
    private final AtomicLong slowestWrite = new AtomicLong();
    private final AtomicLong pauseNanos = new AtomicLong();
    private final AtomicLong longestPause = new AtomicLong();
    private final AtomicInteger snapshotCount = new AtomicInteger();

    /** A few figures for each node that has been a member since this one started. */
    private final Map<NodeId, Link> links = new ConcurrentSkipListMap<>();

    private volatile boolean hasSnapshotWork;
    private volatile boolean hasLed;
    private volatile Write lastWrite = new Write(0, 0);

    // Used only by the caller of take.
    private long takenAt;
    private long withoutSnapshotAt;

    /**
     * What was measured since the previous sample, in nanoseconds.
     *
     * @param write the mean time of a write of the log, or that of a hang; unknown if there was none
     * @param writing for how much of each second writes were under way, added up
     * @param pauses for how much of each second the process did nothing
     * @param longestPause the longest time for which it did nothing
     * @param hasLed whether it has sent requests as the leader of a group
     * @param isExcused whether a snapshot was written or sent meanwhile
     */
    public record Sample(long write, long writing, long pauses, long longestPause, boolean hasLed, boolean isExcused) {}

    private record Write(long endedAt, long nanos) {}

    private record Link(AtomicLong replicatedBytes, AtomicLong receivedBytes, AtomicBoolean wasFull) {}

    public SpeedMeter(NodeTime time) {
        this.time = time;
        this.takenAt = time.nanos();
        this.withoutSnapshotAt = takenAt;
    }

    /** A write of the log is on disk after this time, with its wait for a thread. */
    public void wrote(long nanos) {
        writeNanos.addAndGet(nanos);
        writeCount.incrementAndGet();
        longestWrite.accumulateAndGet(nanos, Math::max);
        lastWrite = new Write(time.nanos(), nanos);
        slowestWrite.updateAndGet(slowest -> Math.max(nanos, slowest - slowest / 8));
    }

    /** The longest of the latest writes. */
    public Duration slowestWrite() {
        return Duration.ofNanos(slowestWrite.get());
    }

    /** How long the latest write took, if it has ended after this time; else 0. */
    public long lastWriteNanos(long endedAfter) {
        Write last = lastWrite;
        return last.endedAt() - endedAfter >= 0 ? last.nanos() : 0;
    }

    public void paused(long nanos) {
        pauseNanos.addAndGet(nanos);
        longestPause.accumulateAndGet(nanos, Math::max);
    }

    /** A part of a snapshot was written or read. */
    public void snapshotWork() {
        hasSnapshotWork = true;
    }

    /** Counts all the time that this takes as work on a snapshot. */
    public <T> Mono<T> duringSnapshot(Mono<T> work) {
        return Mono.using(snapshotCount::incrementAndGet, counted -> work, counted -> {
            snapshotWork();
            snapshotCount.decrementAndGet();
        });
    }

    /** A follower has answered a request with entries of this size. */
    public void replicated(NodeId follower, long byteCount) {
        hasLed = true;
        link(follower).replicatedBytes().addAndGet(byteCount);
    }

    /** A member has sent entries of this size, or has forwarded a request. */
    public void received(NodeId member, long byteCount) {
        link(member).receivedBytes().addAndGet(byteCount);
    }

    /** Many commands wait here for room on the link to this leader. */
    public void linkIsFull(NodeId leader) {
        link(leader).wasFull().set(true);
    }

    /** Whether the link to a leader has been full since the last call. */
    public boolean takeLinkWasFull(NodeId leader) {
        return link(leader).wasFull().getAndSet(false);
    }

    public long replicatedBytes(NodeId follower) {
        return link(follower).replicatedBytes().get();
    }

    /** What the links to and from a follower have carried. */
    public long carriedBytes(NodeId follower) {
        return replicatedBytes(follower) + link(follower).receivedBytes().get();
    }

    private Link link(NodeId follower) {
        return links.computeIfAbsent(follower, id -> new Link(new AtomicLong(), new AtomicLong(), new AtomicBoolean()));
    }

    /** Ends the present sample; for one thread. */
    public Sample take() {
        long now = time.nanos();
        long count = writeCount.getAndSet(0);
        long written = writeNanos.getAndSet(0);
        long longest = longestWrite.getAndSet(0);
        long mean = count == 0 ? Figures.UNKNOWN : written / count;
        double seconds = Math.max(1, (double) (now - takenAt) / SECOND);
        long pauses = (long) ((double) pauseNanos.getAndSet(0) / seconds);
        boolean hadSnapshot = hasSnapshotWork || snapshotCount.get() > 0;
        boolean led = hasLed;
        hasSnapshotWork = false;
        hasLed = false;
        takenAt = now;
        withoutSnapshotAt = hadSnapshot ? withoutSnapshotAt : now;
        return new Sample(
                longest >= Evidence.HANG_NANOS ? longest : mean,
                (long) ((double) written / seconds),
                pauses,
                longestPause.getAndSet(0),
                led,
                hadSnapshot && now - withoutSnapshotAt < LONGEST_EXCUSE.toNanos());
    }
}
