package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.CatchUpThrottle;
import org.jspecify.annotations.Nullable;

/**
 * Watches whether one follower catches up, and keeps the log for it while it does. Otherwise a follower that gets a
 * snapshot, or is throttled, could need one snapshot after the other. On the loop only.
 */
final class LogRetention {

    private final GroupContext group;
    private final LeaderContext leadership;
    private final FollowerProgress progress;
    private final FollowerLink link;
    private final SnapshotOffer offer;
    private final CatchUpThrottle throttle;
    /** Not null from the arrival of a snapshot, for as long as the follower gains on the log or keeps up with it. */
    private @Nullable ProgressTimeout afterSnapshot;

    private long reviewedAt;
    /** Where the log ended at the latest review. */
    private long latestLastIndex;
    /** Where it ended at the review before, which is half the longest election timeout ago, or more. */
    private long previousLastIndex;

    LogRetention(
            LeaderContext leadership,
            FollowerProgress progress,
            FollowerLink link,
            SnapshotOffer offer,
            CatchUpThrottle throttle) {
        this.group = leadership.group();
        this.leadership = leadership;
        this.progress = progress;
        this.link = link;
        this.offer = offer;
        this.throttle = throttle;
        this.reviewedAt = group.time().nanos();
        this.latestLastIndex = leadership.view().log().lastIndex();
        this.previousLastIndex = latestLastIndex;
    }

    /** The log must stay behind this index; it is very high if the follower needs nothing kept. */
    long retainedIndex() {
        boolean isGaining = throttle.isLimiting() || (afterSnapshot != null && link.isAnswering());
        return Math.min(offer.lastIndex(), isGaining ? progress.matchIndex() : Long.MAX_VALUE);
    }

    /** Whether the follower has what the log had a moment ago, so that it keeps up, however far away it is. */
    boolean isCaughtUp() {
        return progress.matchIndex() >= previousLastIndex;
    }

    void onInstalled() {
        afterSnapshot = new ProgressTimeout(group);
    }

    /** Gives up on a follower that has stalled; to be called regularly. */
    void review() {
        long now = group.time().nanos();
        if (now - reviewedAt < group.timing().electionTimeoutMax().toNanos() / 2) {
            return;
        }
        reviewedAt = now;
        previousLastIndex = latestLastIndex;
        latestLastIndex = leadership.view().log().lastIndex();
        offer.withdrawIfStalled(link.isAnswering(), leadership.log().appliedBytes());
        long lackingCount = Math.max(0, previousLastIndex - progress.matchIndex());
        if (afterSnapshot != null && afterSnapshot.hasStalledAt(lackingCount)) {
            afterSnapshot = null;
        }
    }
}
