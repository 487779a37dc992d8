package io.github.reactiveraft.core.runtime.internal.monitor;

import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.time.Duration;
import java.util.List;

/**
 * Tells from the steps that a node takes anyway whether it has a majority and a recent state (ADR 0027). Written on the
 * loop, read on any thread.
 */
public final class NodeHealth implements StepObserver {

    private final NodeId self;
    private final Duration timeout;
    private final LastQuorumContact contact;
    private final CatchUpCheck catchUp;
    private final StepObserver next;

    /** @param next sees every step, too */
    public NodeHealth(GroupContext group, StepObserver next) {
        this.self = group.self();
        this.timeout = group.timing().electionTimeoutMax();
        this.contact = new LastQuorumContact(group.time());
        this.catchUp = new CatchUpCheck(group);
        this.next = next;
    }

    @Override
    public void onStep(Event event, List<Effect> effects, RaftView view) {
        if (view.role() == Role.LEADER) {
            contact.leading(event, view);
            catchUp.told(view.commitIndex(), view);
        } else if (event instanceof Event.AppendReceived append
                && isLeader(append.from().node(), append.request().term(), view)) {
            contact.leaderHeard();
            catchUp.told(append.request().commitIndex(), view);
        } else if (event instanceof Event.InstallReceived install
                && isLeader(install.from().node(), install.request().term(), view)) {
            contact.leaderHeard();
            catchUp.offered(install.request().snapshot().index());
        }
        next.onStep(event, effects, view);
    }

    private static boolean isLeader(NodeId node, long term, RaftView view) {
        return term == view.term() && node.equals(view.leader());
    }

    /** The state has reached an index. */
    public void applied(long index, RaftView view) {
        catchUp.applied(index, view);
    }

    /** Whether nothing has been applied yet, or the state is about to be replaced by a snapshot. */
    public boolean awaitsState(RaftView view) {
        return catchUp.awaitsState(view);
    }

    public long applyLag() {
        return catchUp.lag();
    }

    Duration quorumSilence(RaftView view) {
        return contact.silence(view);
    }

    /** The readiness, as far as it depends on signs of a majority. */
    public Readiness byQuorum(RaftView view) {
        if (!contact.wasLed()) {
            return Readiness.STARTING;
        }
        return view.leader() == null || contact.silence(view).compareTo(timeout) > 0
                ? Readiness.DEGRADED
                : Readiness.READY;
    }

    public boolean isRecent(RaftView view) {
        return catchUp.isRecent(view);
    }

    /**
     * Whether the node has its intended place in both the latest and the committed membership. The latest one alone may
     * be lost with its leader.
     */
    public boolean isAdmitted(RaftView view) {
        return counts(view.membership(), view.binding())
                && counts(view.memberships().at(view.commitIndex()), view.binding());
    }

    /** While two sets of voters decide, one that is only in the new set cannot stand in for a member that stops. */
    private boolean counts(Membership members, ClusterBindingState binding) {
        boolean votes = (members.isJoint() ? members.outgoing() : members.voters()).contains(self);
        boolean hasItsData =
                members.dataOf(self) == binding.directory() || (members.dataOf(self) == 0 && !binding.hasId());
        return members.hasMember(self) && hasItsData && (votes || !members.end().hasVoter(self));
    }
}
