package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import io.github.reactiveraft.core.protocol.MembershipSteps;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.compat.LegacyMemberCheck;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.role.Followers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Begins changes of the membership on the leader: checks a target, and proposes it to the core. */
final class MembershipProposer {

    private final GroupContext group;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final Followers followers;
    private final LegacyMemberCheck legacy;

    MembershipProposer(
            GroupContext group, RaftLoop loop, PeerClients peers, Followers followers, LegacyMemberCheck legacy) {
        this.group = group;
        this.loop = loop;
        this.peers = peers;
        this.followers = followers;
        this.legacy = legacy;
    }

    RaftView leading() {
        RaftView view = loop.view();
        if (view.role() != Role.LEADER) {
            throw new RaftException.NotLeader(group.self(), view.leader());
        }
        return view;
    }

    MembershipReport report() {
        RaftView view = leading();
        long last = Math.max(1, view.log().lastIndex());
        SortedMap<NodeId, Integer> percents = new TreeMap<>();
        for (NodeId node : view.membership().members().keySet()) {
            long match = node.equals(group.self()) ? last : Math.min(last, followers.matchIndex(node));
            percents.put(node, (int) (match * 100 / last));
        }
        // A change is under way until its last step is committed: before, the former voters may still be needed.
        Membership now = view.membership();
        boolean isCommitted = view.commitIndex() >= view.memberships().index();
        return new MembershipReport(isCommitted ? now : now.towards(now.end()), percents);
    }

    List<NodeId> silent(Membership wanted, Set<NodeId> newcomers) {
        return wanted.voters().stream()
                .filter(node -> !newcomers.contains(node) && !followers.isAnswering(node))
                .toList();
    }

    /** @param data of those that are new, or have lost theirs */
    static Membership withData(Membership wanted, Map<NodeId, Long> data) {
        SortedMap<NodeId, Member> members = new TreeMap<>(wanted.members());
        members.replaceAll((node, member) -> member.withData(data.getOrDefault(node, member.data())));
        return new Membership(wanted.voters(), members);
    }

    /** Fails unless the members that a change to this membership needs can all follow it. */
    Mono<Void> requireUnderstood(Membership wanted) {
        return legacy.require(wanted);
    }

    /** Keeps out nodes that would pass over a switch of the command version; on the loop only. */
    void prepareVersionSwitch() {
        legacy.shutOut();
    }

    /** Begins a change, unless it is under way or refused. */
    MembershipReport begin(long expected, Membership wanted, Set<NodeId> newcomers) {
        Membership next = firstStep(expected, wanted, newcomers);
        if (next != null) {
            requireAddresses(wanted);
            loop.step(new MembershipProposed(leading().epoch(), next));
            if (!loop.view().membership().equals(next)) {
                throw new RaftException.Unavailable("An earlier change of the members is not committed yet");
            }
        }
        return report();
    }

    /** The entry that begins a change; null if none is needed. Changes nothing, and throws if the change is refused. */
    @Nullable
    Membership firstStep(long expected, Membership asked, Set<NodeId> newcomers) {
        Membership now = leading().membership();
        Membership wanted = asked;
        if (isUnderWay(wanted, now)) {
            return null;
        }
        if (expected != 0) {
            requireAsRead(expected, wanted, now);
        }
        now.members().keySet().stream()
                .filter(node -> !asked.hasMember(node))
                .flatMap(node -> group.host().refusalToRemove(node).stream())
                .findFirst()
                .ifPresent(reason -> {
                    throw new RaftException.Rejected(reason, null);
                });
        List<NodeId> silent = silent(wanted, newcomers);
        if (2 * silent.size() >= wanted.voters().size()) {
            throw new RaftException.Rejected(
                    "Of the new voters, " + wanted.voters() + ", too few can be reached: " + silent
                            + " do not answer. Start them, or name others",
                    null);
        }
        Membership before = now.target();
        if (before != null) {
            // A member that has lost its data is still to be re-added.
            SortedMap<NodeId, Long> data = new TreeMap<>();
            wanted.members()
                    .forEach(
                            (node, member) -> data.put(node, member.data() == 0 ? before.dataOf(node) : member.data()));
            wanted = withData(wanted, data);
        }
        Membership next = now.isJoint() && !now.voters().equals(wanted.voters())
                ? MembershipSteps.back(now, wanted)
                : now.towards(wanted);
        boolean isThere = now.equals(MembershipSteps.next(now.towards(wanted), node -> false));
        return isThere || next.equals(now) ? null : next;
    }

    /** Members that were read during a change list future voters as learners. Nobody has asked that they stay so. */
    private void requireAsRead(long version, Membership wanted, Membership now) {
        if (version != report().version()) {
            throw FailureReason.CONCURRENT_CHANGE.attachTo(new RaftException.Rejected(
                    "The members have been changed since they were read, and are " + now + ": read them again", null));
        }
        List<NodeId> heldBack = now.end().voters().stream()
                .filter(node -> !now.voters().contains(node) && wanted.hasMember(node) && !wanted.hasVoter(node))
                .toList();
        if (!heldBack.isEmpty()) {
            throw FailureReason.CONCURRENT_CHANGE.attachTo(new RaftException.Rejected(
                    "The members were read during a change, so " + heldBack
                            + " would stay without a vote: wait for its end and read them again, or name all members anew",
                    null));
        }
    }

    /**
     * Whether these are the members already, or will be. Then the version does not count: who got no answer asks again,
     * perhaps another leader, and the first request has changed it.
     */
    static boolean isUnderWay(Membership asked, Membership now) {
        Membership end = now.end();
        return asked.voters().equals(end.voters())
                && asked.members().keySet().equals(end.members().keySet())
                && asked.members().entrySet().stream()
                        .allMatch(member -> isKnown(
                                member.getValue(), end.members().getOrDefault(member.getKey(), Member.UNKNOWN)));
    }

    private static boolean isKnown(Member asked, Member known) {
        return (asked.address().isEmpty() || asked.address().equals(known.address()))
                && (asked.data() == 0 || asked.data() == known.data())
                && asked.isPreferred() == known.isPreferred();
    }

    /** What gets into the log must be usable for every member, now and at each start. */
    private void requireAddresses(Membership wanted) {
        wanted.members().forEach((node, member) -> {
            try {
                peers.locate(node, member.address());
            } catch (IllegalArgumentException unusable) {
                throw new RaftException.Rejected(
                        node + " cannot be reached at that address: " + unusable.getMessage(), unusable);
            }
        });
    }
}
