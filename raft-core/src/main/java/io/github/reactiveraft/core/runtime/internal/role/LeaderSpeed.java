package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.leadership.Evidence;
import io.github.reactiveraft.core.runtime.internal.leadership.Figures;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule.Callers;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule.Verdict;
import io.github.reactiveraft.core.runtime.internal.leadership.SpeedHistory;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import java.time.Duration;
import java.util.Collections;

/** Applies the {@link HandoverRule} to one leadership, round by round. On the loop only. */
final class LeaderSpeed {

    private static final Verdict FAST = new Verdict(Figures.UNKNOWN, Collections.emptySortedMap());

    private final GroupContext group;
    private final Succession succession;
    private final boolean wasChosen;

    private long seenRounds;
    private Evidence evidence = Evidence.NONE;
    private Verdict latest = FAST;

    // An entry that is not committed yet, and since when that is known.
    private long awaitedIndex;
    private long awaitedSince;

    /** @param wasChosen whether a transfer or the hosts' balancing has chosen this leader, and no mere election */
    LeaderSpeed(GroupContext group, Succession succession, boolean wasChosen) {
        this.group = group;
        this.succession = succession;
        this.wasChosen = wasChosen;
        this.seenRounds = succession.speeds().roundCount();
    }

    /** Judges the latest round, if it is new. Must be called more often than rounds come. */
    void update(RaftView view) {
        long now = group.time().nanos();
        long backlog = awaitedIndex == 0 ? 0 : now - awaitedSince;
        if (view.commitIndex() >= awaitedIndex) {
            awaitedIndex = view.log().lastIndex();
            awaitedSince = now;
            backlog = 0;
        }
        SpeedHistory speeds = succession.speeds();
        if (speeds.roundCount() == seenRounds || !succession.policy().handsOverWhenSlow()) {
            return;
        }
        seenRounds = speeds.roundCount();
        latest = rule(view.membership()).judge(speeds.latest(), speeds.worst(), backlog);
        long write = speeds.latest().of(group.self()).write();
        evidence = latest.isSlow()
                ? evidence.afterSlowRound(write)
                : evidence.afterOtherRound(write >= 0 || speeds.latest().rows().isEmpty());
    }

    private HandoverRule rule(Membership members) {
        return new HandoverRule(group.self(), members.voters(), callers(members));
    }

    Callers callers(Membership members) {
        return members.isPreferred(group.self())
                ? Callers.WITH_LEADER
                : wasChosen ? Callers.NEAR_LEADER : Callers.ANYWHERE;
    }

    /** The latest verdict. It names no faster voter unless this leader has been slow for some rounds, and still is. */
    Verdict verdict() {
        return evidence.isConfirmed() ? latest : FAST;
    }

    /** Whether a question to a voter would get no answer within this time. */
    boolean isTooSlowToAsk(NodeId voter, Duration timeout) {
        return succession.speeds().latest().roundTrip(group.self(), voter, 0) > timeout.toNanos();
    }
}
