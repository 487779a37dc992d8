package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.StorageHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Names what is wrong with this node itself. */
final class LocalProblems {

    private static final String ITSELF = "it";

    private final NodeId self;
    private final List<MemberProblem> found = new ArrayList<>();

    private LocalProblems(NodeId self) {
        this.self = self;
    }

    /** All that is known, the most important first. */
    static List<MemberProblem> of(NodeFacts facts) {
        LocalProblems problems = new LocalProblems(facts.status().node());
        problems.find(facts);
        return problems.found;
    }

    private void find(NodeFacts facts) {
        Duration blocked = facts.blocked();
        if (blocked != null) {
            add(
                    Cause.PROCESS_STALLED,
                    "has done nothing for " + DiagnosisPhrases.duration(blocked),
                    "look in a thread dump for a state machine or a subscriber that blocks its thread");
        }
        StorageHealth storage = facts.status().storage();
        if (storage == StorageHealth.FULL) {
            add(Cause.DISK_FULL, "has a full disk, or no file descriptors left", "free some space on %s");
        } else if (storage == StorageHealth.STALLED) {
            add(
                    Cause.DISK_STALLED,
                    "has a disk that finishes no writes",
                    "check the device of %s, and what else uses it");
        }
        if (storage == StorageHealth.DAMAGED) {
            add(
                    Cause.LOG_DAMAGED,
                    "lost entries by damage, which nobody has sent again yet",
                    "keep all members running, and check the disk of %s; if all run and none leads, see 'Damaged data' in docs/operate/troubleshooting.md");
        }
        Duration stall = facts.stall();
        if (stall != null && blocked == null) {
            add(
                    Cause.STALLED_LATELY,
                    "was paused for " + DiagnosisPhrases.duration(stall) + " a moment ago",
                    "look at garbage collection, memory and processors, and for code that blocks its thread");
        }
        Duration delay = facts.machineDelay();
        // It keeps nobody from electing a leader.
        if (delay != null && facts.hasLeader()) {
            add(
                    Cause.OVERLOADED,
                    "has a state machine that is " + DiagnosisPhrases.duration(delay) + " behind",
                    "look in a thread dump of %s at the threads raft-state and raft-query, or send less");
        }
    }

    private void add(Cause cause, String predicate, String remedy) {
        found.add(new MemberProblem(cause, self, ITSELF, predicate, remedy));
    }
}
