package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;
import io.github.reactiveraft.core.protocol.MembershipSteps;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StallDetector;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;

/**
 * Check-quorum as a stream: reports a leader that got no answer from a majority for an election timeout. The core then
 * steps down (thesis §6.2), so that its clients look for the real leader. If this node itself stalled
 * ({@link StallDetector}), the peers get as much time again, a few times.
 *
 * <p>If only the new voters of a joint membership are missing, the leader first goes back to the old ones (ADR 0024).
 * Nobody could be elected after it, and so nobody could cancel the change.
 */
final class QuorumCheck {

    private final GroupContext group;
    private final Supplier<RaftView> views;
    private final StallDetector stalls;
    private final SortedMap<NodeId, Long> heard = new TreeMap<>();
    private long extendedUntil;
    private int stallExtensions;
    private boolean hasGoneBack;

    QuorumCheck(GroupContext group, Supplier<RaftView> views) {
        this.group = group;
        this.views = views;
        this.stalls = new StallDetector(group);
    }

    /** A peer answered in the leader's own term. */
    void heard(NodeId peer) {
        heard.put(peer, group.time().nanos());
    }

    void forget(NodeId peer) {
        heard.remove(peer);
    }

    /** Watches one leadership; at its start, all members count as heard. */
    Flux<Event> watch(RaftView view) {
        return Flux.defer(() -> {
            view.membership().voters().forEach(this::heard);
            view.membership().outgoing().forEach(this::heard);
            extendedUntil = group.time().nanos();
            return stalls.delay(group.timing().electionTimeoutMin().dividedBy(2))
                    .repeat()
                    .doOnNext(stalled -> extendAfterStall(stalled, isReached()))
                    .filter(stalled -> !isReached() && group.time().nanos() - extendedUntil >= 0)
                    .map(stalled -> withoutMajority(view.epoch()))
                    .takeUntil(QuorumLost.class::isInstance);
        });
    }

    /** The way back is tried once, because the core may refuse it. */
    private Event withoutMajority(long epoch) {
        Membership now = views.get().membership();
        if (now.isJoint() && !hasGoneBack) {
            Membership before = MembershipSteps.back(now, now.target());
            if (new Quorum(before).isReached(this::isFresh)) {
                hasGoneBack = true;
                return new MembershipProposed(epoch, before);
            }
        }
        return new QuorumLost(epoch);
    }

    private boolean isReached() {
        return new Quorum(views.get().membership()).isReached(this::isFresh);
    }

    /** Whether a member has answered lately; this node always has. */
    boolean isFresh(NodeId node) {
        if (node.equals(group.self())) {
            return true;
        }
        Long last = heard.get(node);
        return last != null
                && group.time().nanos() - last
                        < group.timing().electionTimeoutMax().toNanos();
    }

    /** Gives the peers more time after a stall, but only a few times while they do not answer. */
    private void extendAfterStall(boolean hasStalled, boolean isReached) {
        if (isReached) {
            stallExtensions = 0;
            hasGoneBack = false;
        } else if (hasStalled && stallExtensions < StallDetector.MAX_STALL_EXTENSIONS) {
            stallExtensions++;
            extendedUntil =
                    group.time().nanos() + group.timing().electionTimeoutMax().toNanos();
        }
    }
}
