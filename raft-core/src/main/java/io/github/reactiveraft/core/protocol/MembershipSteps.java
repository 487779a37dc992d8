package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The steps from one membership to another. New members first get the log as learners. Then the old and the new voters
 * decide together, and then the new ones alone (thesis §4). A member that is to go, or has lost its data, first loses
 * its vote. Pure: any leader goes on where another one has stopped, because the log names the target.
 */
public final class MembershipSteps {

    private static final SortedSet<NodeId> NOBODY = Collections.emptySortedSet();

    private MembershipSteps() {}

    /**
     * The next step, or null if there is none at present: no change is under way, or new voters are not ready.
     *
     * @param isReady whether a member answers and has almost the whole log
     */
    public static @Nullable Membership next(Membership now, Predicate<NodeId> isReady) {
        Membership target = now.target();
        if (target == null) {
            return null;
        }
        SortedSet<NodeId> wanted = votersWithTheirData(now, target);
        if (now.isJoint()) {
            return completed(
                    new Membership(
                            now.voters().equals(wanted) ? now.voters() : now.outgoing(), NOBODY, now.members(), target),
                    target);
        }
        SortedMap<NodeId, Member> all = withNewcomers(now, target);
        if (!all.equals(now.members())) {
            return completed(new Membership(now.voters(), NOBODY, all, target), target);
        }
        if (!now.voters().equals(wanted)) {
            return areReady(now, wanted, isReady) ? new Membership(wanted, now.voters(), all, target) : null;
        }
        all.keySet().retainAll(target.members().keySet());
        return new Membership(now.voters(), all);
    }

    /** From a joint membership back to its old voters, on the way to this target. */
    public static Membership back(Membership joint, @Nullable Membership target) {
        return new Membership(joint.outgoing(), NOBODY, joint.members(), target);
    }

    /** The same membership with one member changed, also in what a change under way leads to. */
    public static Membership withMember(Membership now, NodeId node, UnaryOperator<Member> change) {
        SortedMap<NodeId, Member> members = new TreeMap<>(now.members());
        members.computeIfPresent(node, (name, member) -> change.apply(member));
        Membership target = now.target();
        return new Membership(
                now.voters(), now.outgoing(), members, target == null ? null : withMember(target, node, change));
    }

    /** The wanted voters, without those that vote with other data now: these must stop first. */
    private static SortedSet<NodeId> votersWithTheirData(Membership now, Membership target) {
        SortedSet<NodeId> voters = new TreeSet<>(target.voters());
        voters.removeIf(voter -> {
            long wanted = target.dataOf(voter);
            return now.hasVoter(voter) && wanted != 0 && wanted != now.dataOf(voter);
        });
        return voters;
    }

    /** The present members with new addresses, and the new ones. A voter keeps its data. */
    private static SortedMap<NodeId, Member> withNewcomers(Membership now, Membership target) {
        SortedMap<NodeId, Member> all = new TreeMap<>(now.members());
        target.members().forEach((node, wanted) -> {
            Member known = all.getOrDefault(node, wanted);
            String address = wanted.address().isEmpty() ? known.address() : wanted.address();
            long data = wanted.data() == 0 || now.hasVoter(node) ? known.data() : wanted.data();
            all.put(node, new Member(address, data, wanted.isPreferred()));
        });
        return all;
    }

    /** All new voters must be ready, and a majority of all, so that the change does not end the service. */
    private static boolean areReady(Membership now, SortedSet<NodeId> wanted, Predicate<NodeId> isReady) {
        return wanted.stream().allMatch(voter -> now.hasVoter(voter) || isReady.test(voter))
                && wanted.stream().filter(isReady).count() > wanted.size() / 2;
    }

    /** Ends the change with this step if nothing is left to do. */
    private static Membership completed(Membership next, Membership target) {
        boolean isDone = next.voters().equals(target.voters())
                && next.members().keySet().equals(target.members().keySet())
                && withNewcomers(next, target).equals(next.members())
                && votersWithTheirData(next, target).equals(target.voters());
        return isDone ? next.towards(null) : next;
    }
}
