package io.github.reactiveraft.core.runtime.internal.monitor;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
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
 * Concludes readiness and liveness from the steps that a node takes anyway (ADR 0027). Written on the loop, read on any
 * thread.
 */
public final class NodeHealth implements StepObserver {

    /** Longer than pauses that end by themselves, because a restart costs more than they do. */
    private static final Duration DEAD_AFTER = Duration.ofSeconds(30);

    private static final Diagnosis NO_REASON = new Diagnosis(Diagnosis.Cause.UNEXPLAINED, List.of(), "Not diagnosed");

    private final NodeId self;

    private final GroupContext group;
    private final Duration timeout;
    private final LastQuorumContact contact;
    private final CatchUpCheck catchUp;
    private final StepObserver next;

    /** @param next sees every step, too */
    public NodeHealth(GroupContext group, StepObserver next) {
        this.self = group.self();

        this.group = group;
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
            catchUp.committedAtLeast(install.request().snapshot().index());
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

    public long applyLag() {
        return catchUp.lag();
    }

    Duration quorumSilence(RaftView view) {
        return contact.silence(view);
    }

    /**
     * The health at this moment.
     *
     * @param diagnosis only gives the reason: it also names problems of others, which must not make this node unready
     * @param idle the time since the loop last ran a task that is due twice in an election timeout
     */
    public Health conclude(RaftStatus status, RaftView view, Diagnosis diagnosis, Duration idle) {
        if (status.hasEnded()) {
            return new Health(Readiness.STOPPED, false, diagnosis.sentence());
        }
        if (idle.compareTo(timeout) > 0) {
            return new Health(
                    Readiness.DEGRADED,
                    idle.compareTo(DEAD_AFTER) < 0,
                    self + " has done nothing for " + idle.toMillis()
                            + " ms: look in a thread dump for what blocks it");
        }
        if (status.problem().isPresent()) {
            return live(
                    Readiness.DEGRADED, String.valueOf(status.problem().get().getMessage()));
        }
        if (status.storage() != StorageHealth.OK) {
            return live(Readiness.DEGRADED, diagnosis.sentence());
        }
        if (!contact.wasLed() || view.leader() == null || contact.silence(view).compareTo(timeout) > 0) {
            return live(
                    contact.wasLed() ? Readiness.DEGRADED : Readiness.STARTING,
                    diagnosis.isHealthy()
                            ? self + " has had no sign of a majority lately: wait a moment"
                            : diagnosis.sentence());
        }
        return group.oneWay().cannotCall(view.leader())
                ? live(Readiness.DEGRADED, diagnosis.sentence())
                : withLeader(view, diagnosis);
    }

    /** Like {@link #conclude}, without the cost of finding a reason. */
    public boolean isReady(RaftStatus status, RaftView view, Duration idle) {
        return view.leader() != null && conclude(status, view, NO_REASON, idle).isReady();
    }

    private Health withLeader(RaftView view, Diagnosis diagnosis) {
        if (!catchUp.isRecent(view)) {
            long lag = catchUp.lag();
            return live(
                    Readiness.CATCHING_UP,
                    self
                            + (lag == 0
                                    ? " waits to learn what is committed"
                                    : " is behind, with entries to apply: " + lag));
        }
        if (!view.membership().hasMember(self)) {
            return live(
                    diagnosis.cause() == Diagnosis.Cause.CHANGING_MEMBERS ? Readiness.CATCHING_UP : Readiness.DEGRADED,
                    diagnosis.sentence());
        }
        // The latest membership may still be lost with its leader.
        if (!counts(view.membership(), view.binding())
                || !counts(view.memberships().at(view.commitIndex()), view.binding())) {
            return live(
                    Readiness.CATCHING_UP,
                    self + " has the log, but does not count towards the quorum yet: the members are being changed");
        }
        return live(group.isMachineStalled() ? Readiness.DEGRADED : Readiness.READY, diagnosis.sentence());
    }

    /** While two sets of voters decide, one that is only in the new set cannot stand in for a member that stops. */
    private boolean counts(Membership members, ClusterBindingState binding) {
        boolean votes = (members.isJoint() ? members.outgoing() : members.voters()).contains(self);
        boolean hasItsData =
                members.dataOf(self) == binding.directory() || (members.dataOf(self) == 0 && !binding.hasId());
        return members.hasMember(self) && hasItsData && (votes || !members.end().hasVoter(self));
    }

    private static Health live(Readiness readiness, String reason) {
        return new Health(readiness, true, reason);
    }
}
