package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.runtime.internal.leadership.Slowness;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Names the members that are slow, and those that a probation keeps from a leadership which they would have. */
final class SpeedProblems {

    private SpeedProblems() {}

    static List<Problem> of(NodeFacts facts, Succession succession) {
        // The catalog's group speaks for the whole hosts, any of which would lead groups.
        boolean isOfHosts = facts.group().equals(HostAdmin.CATALOG_GROUP);
        Membership members = facts.quorum().membership();
        List<Problem> found = new ArrayList<>();
        for (NodeId member : members.members().keySet()) {
            Problem.Subject subject = new Problem.Subject(isOfHosts ? null : facts.group(), member, facts.self());
            Optional<Slowness> slow = Optional.ofNullable(
                            succession.slowMembers().get(member))
                    .filter(one -> one.evidence().isWorthReporting() && one.isFault());
            Duration left = succession.probations().timeLeft(member);
            boolean wouldLead = isOfHosts
                    || (members.isPreferred(member)
                            && facts.status()
                                    .leader()
                                    .filter(members::isPreferred)
                                    .isEmpty());
            if (slow.isPresent()) {
                String sentence = member + " " + slow.get().describe() + ". " + remedy(slow.get());
                found.add(Problem.of(ProblemCode.SLOW_MEMBER, subject, Problem.Wording.whole(sentence)));
            } else if (wouldLead && !left.isZero()) {
                String sentence = member + " has failed or was slow, so it is given no leadership for another "
                        + DiagnosisPhrases.duration(left);
                found.add(Problem.of(ProblemCode.ON_PROBATION, subject, Problem.Wording.whole(sentence)));
            }
        }
        return found;
    }

    private static String remedy(Slowness slow) {
        return switch (slow.kind()) {
            case PAUSES -> "Look at its garbage collection, memory and processors";
            case DISK -> "Check the device, and what else uses it";
            case LINK, DISTANCE -> "Check its network, and what else uses it";
        };
    }
}
