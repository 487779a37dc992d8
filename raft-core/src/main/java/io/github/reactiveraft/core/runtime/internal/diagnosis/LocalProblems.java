package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.QueueTime;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds what is wrong with this node itself, and what that means for its probes. For any thread. */
public final class LocalProblems {

    /** Longer than pauses that end by themselves, because a restart costs more than they do. */
    private static final Duration DEAD_AFTER = Duration.ofSeconds(30);

    /** Many callers have given up by then. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(2);

    private final GroupContext group;
    private final NodeHealth health;
    private final Sources sources;
    private final LoopDelayMonitor pulse;

    /**
     * What other parts have found out.
     *
     * @param identity why the node does not serve as a member; empty if nothing is known against it
     * @param withoutId the same for a cluster without an id
     */
    public record Sources(
            Supplier<List<Problem>> identity,
            Supplier<List<Problem>> withoutId,
            Supplier<@Nullable String> wrongClock,
            BooleanSupplier isRollingBack,
            Optional<LeaderExecution> execution,
            Succession succession) {}

    public LocalProblems(GroupContext group, NodeHealth health, Sources sources) {
        this.group = group;
        this.health = health;
        this.sources = sources;
        this.pulse = new LoopDelayMonitor(group);
    }

    LoopDelayMonitor pulse() {
        return pulse;
    }

    Readiness byQuorum(RaftView view) {
        return health.byQuorum(view);
    }

    boolean hasIdentityProblem() {
        return !sources.identity().get().isEmpty();
    }

    static Problem ended(NodeFacts facts) {
        RaftException end = facts.status().problem().orElseThrow();
        Problem problem = end.getCause() instanceof StorageException storage
                        && storage.reason() == StorageException.Reason.SUPERSEDED
                ? facts.own(
                        ProblemCode.DATA_OUTDATED,
                        facts.self() + " stopped because of outdated data: start it in the directory that it had last,"
                                + " or, if that is lost, with an empty one, and add it again")
                : facts.own(
                        ProblemCode.STOPPED,
                        end instanceof RaftException.Closed
                                ? facts.self() + " was closed: start it again"
                                : String.valueOf(end.getMessage()));
        return problem.withProbes(Readiness.STOPPED, false);
    }

    /**
     * Whether the node is no full member, so that what it sees of the others may be outdated. One that has only lost
     * its data still looks at them: if they are just down, nobody may need that data.
     */
    boolean isOutsider(RaftView view) {
        return !view.membership().hasMember(group.self())
                || sources.identity().get().stream().anyMatch(found -> found.code() != ProblemCode.DATA_LOST)
                || sources.withoutId().get().stream().anyMatch(found -> found.code() == ProblemCode.REMOVED);
    }

    /** All that can make the node unready, except the lack of a leader. Hosts ask for this often. */
    List<Problem> ofReadiness(NodeFacts facts, RaftView view) {
        List<Problem> found = new ArrayList<>();
        addIdentity(facts, view, found);
        addProcess(facts, found);
        addDisk(facts, found);
        if (facts.byQuorum() == Readiness.READY) {
            addProgress(facts, view, found);
        }
        return found;
    }

    private void addIdentity(NodeFacts facts, RaftView view, List<Problem> found) {
        List<Problem> all = new ArrayList<>(sources.identity().get());
        all.addAll(sources.withoutId().get());
        boolean isMember = view.membership().hasMember(group.self());
        Optional<RaftException> refusal = facts.status().problem();
        if (all.isEmpty() && (!isMember || refusal.isPresent())) {
            String waiting = " waits to be added to the cluster: add it with 'raft members --add' or changeMembers";
            all.add(facts.own(
                    isMember ? ProblemCode.OTHER : ProblemCode.NOT_ADDED,
                    refusal.map(Throwable::getMessage).orElse(group.self() + waiting)));
        }
        boolean isLeftOut = !isMember && facts.byQuorum() == Readiness.READY && health.isRecent(view);
        for (Problem one : all) {
            boolean isDegraded = refusal.isPresent() || (isLeftOut && one.code() != ProblemCode.CHANGING_MEMBERS);
            found.add(one.withProbes(isDegraded ? Readiness.DEGRADED : facts.byQuorum(), true));
        }
    }

    private void addProcess(NodeFacts facts, List<Problem> found) {
        Duration blocked = pulse.blocked();
        Duration stall = pulse.recentStall();
        if (blocked != null) {
            boolean isLong = blocked.compareTo(group.timing().electionTimeoutMax()) > 0;
            found.add(facts.own(
                            ProblemCode.PROCESS_STALLED,
                            "has done nothing for " + DiagnosisPhrases.duration(blocked),
                            "look in a thread dump for a state machine or a subscriber that blocks its thread")
                    .withProbes(isLong ? Readiness.DEGRADED : Readiness.READY, blocked.compareTo(DEAD_AFTER) < 0));
        } else if (stall != null) {
            found.add(facts.own(
                    ProblemCode.STALLED_LATELY,
                    "was paused for " + DiagnosisPhrases.duration(stall) + " a moment ago",
                    "look at garbage collection, memory and processors, and for code that blocks its thread"));
        }
    }

    static void addDisk(NodeFacts facts, List<Problem> found) {
        StorageHealth storage = facts.status().storage();
        Problem problem = switch (storage) {
            case FULL ->
                facts.own(
                        ProblemCode.DISK_FULL, "has a full disk, or no file descriptors left", "free some space on %s");
            case STALLED ->
                facts.own(ProblemCode.DISK_STALLED, "has a disk that finishes no writes", PeerProblems.CHECK_DEVICE);
            case DAMAGED ->
                facts.own(
                        ProblemCode.LOG_DAMAGED,
                        "lost entries by damage, which nobody has sent again yet",
                        "keep all members running, and check the disk of %s; if all run and none leads, see 'Damaged data' in docs/operate/troubleshooting.md");
            default -> null;
        };
        if (problem != null) {
            found.add(problem.withProbes(Readiness.DEGRADED, true));
        }
    }

    /** None of these keeps anybody from electing a leader. */
    private void addProgress(NodeFacts facts, RaftView view, List<Problem> found) {
        boolean isRecent = health.isRecent(view);
        if (group.isMachineBehind()) {
            found.add(facts.own(
                            ProblemCode.OVERLOADED,
                            "has a state machine that is "
                                    + DiagnosisPhrases.duration(group.threads().delay()) + " behind",
                            "look in a thread dump of %s at the threads raft-state and raft-query, or send less")
                    .withProbes(isRecent && group.isMachineStalled() ? Readiness.DEGRADED : Readiness.READY, true));
        }
        long lag = health.applyLag();
        boolean isAdmitted = health.isAdmitted(view);
        String state = null;
        if (!isRecent && lag > 0 && health.awaitsState(view)) {
            // The indexes of a restored cluster begin with a leap, so their difference is no number of entries.
            state = " is behind, and is still loading the state: wait";
        } else if (!isRecent) {
            state = lag == 0 ? " waits to learn what is committed" : " is behind, with entries to apply: " + lag;
        } else if (!isAdmitted) {
            state = " has the log, but does not count towards the quorum yet: the members are being changed";
        } else if (sources.isRollingBack().getAsBoolean()) {
            state = " tells the leader that its release was rolled back";
        }
        if (state != null) {
            ProblemCode code = !isRecent && lag > 0 && isAdmitted ? ProblemCode.BEHIND : ProblemCode.CATCHING_UP;
            found.add(facts.own(code, group.self() + state).withProbes(Readiness.CATCHING_UP, true));
        }
    }

    /** What goes wrong while the node serves. */
    List<Problem> inBackground(NodeFacts facts) {
        List<Problem> found = new ArrayList<>();
        group.failing().problems().forEach(task -> {
            Problem problem = facts.own(task.code(), group.self() + " " + task.description());
            found.add(task.isOfHost() ? problem.with(new Problem.Subject(null, group.self(), group.self())) : problem);
        });
        group.heap().quotaProblem(facts.group()).ifPresent(text -> found.add(facts.own(ProblemCode.QUOTA_FULL, text)));
        sources.execution()
                .flatMap(LeaderExecution::restartReason)
                .ifPresent(text ->
                        found.add(facts.own(ProblemCode.HANDLER_DISABLED, text).withProbes(Readiness.READY, false)));
        if (facts.hasLeader() && !group.host().isShared()) {
            found.addAll(SpeedProblems.of(facts, sources.succession()));
        }
        addLongWait(facts, found);
        String wrongClock = sources.wrongClock().get();
        if (wrongClock != null && facts.hasLeader()) {
            found.add(facts.own(ProblemCode.CLOCK, facts.situation() + ", but " + wrongClock));
        }
        return found;
    }

    /** A leader that fails keeps commands waiting for about an election timeout, which is no overload. */
    private void addLongWait(NodeFacts facts, List<Problem> found) {
        QueueTime queue = group.queueTime();
        Duration wait = queue.longest();
        boolean isLong = wait.compareTo(LONG_WAIT) > 0
                && wait.compareTo(group.timing().electionTimeoutMax().multipliedBy(2)) > 0;
        boolean isRefusing = queue.isOverLimit();
        if (isLong || isRefusing) {
            String advice = isRefusing
                    ? ", so it refuses new ones, as max-queue-time says: send less, or give the members more capacity"
                    : ": send less, and if callers give up and try again, set max-queue-time to less than half their timeout";
            String sentence = group.self() + " has a command that has waited for " + DiagnosisPhrases.duration(wait);
            // Only a voter itself may know that its disk has stalled.
            found.add(facts.own(ProblemCode.LONG_WAIT, sentence + advice)
                    .suspecting(facts.quorum().membership().voters()));
        }
    }
}
