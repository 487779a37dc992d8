package io.github.reactiveraft.core.runtime.member;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import io.github.reactiveraft.core.protocol.MembershipSteps;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.peer.PeerClients;
import io.github.reactiveraft.core.runtime.role.RoleFlows;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Begins changes of the membership on the leader: checks a target, and proposes it to the core. */
final class MembershipProposer {

    /** Members of the first release refuse it; others answer, whether they lead or not. */
    private static final Forward PROBE = new Forward(Forward.Kind.MEMBERS, Bytes.empty());

    private final NodeParts parts;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final RoleFlows roles;
    private final long ownData;

    /** @param ownData the number of this node's data */
    MembershipProposer(NodeParts parts, RaftLoop loop, PeerClients peers, RoleFlows roles, long ownData) {
        this.parts = parts;
        this.loop = loop;
        this.peers = peers;
        this.roles = roles;
        this.ownData = ownData;
    }

    <T> Mono<T> onLoop(Supplier<T> work) {
        return Mono.create(sink -> loop.execute(() -> {
            try {
                sink.success(work.get());
            } catch (RaftException refused) {
                sink.error(refused);
            }
        }));
    }

    RaftView leading() {
        RaftView view = loop.view();
        if (view.role() != Role.LEADER) {
            throw new RaftException.NotLeader(parts.self(), view.leader());
        }
        return view;
    }

    MembershipReport report() {
        RaftView view = leading();
        long last = Math.max(1, view.log().lastIndex());
        SortedMap<NodeId, Integer> percents = new TreeMap<>();
        for (NodeId node : view.membership().members().keySet()) {
            long match = node.equals(parts.self()) ? last : Math.min(last, roles.matchIndex(node));
            percents.put(node, (int) (match * 100 / last));
        }
        // A change is under way until its last step is committed: before, the former voters may still be needed.
        Membership now = view.membership();
        boolean isCommitted = view.commitIndex() >= view.memberships().index();
        return new MembershipReport(isCommitted ? now : now.towards(now.end()), percents);
    }

    List<NodeId> silent(Membership wanted, Set<NodeId> newcomers) {
        return wanted.voters().stream()
                .filter(node -> !newcomers.contains(node) && !roles.isAnswering(node))
                .toList();
    }

    /**
     * A member of the first release would refuse the log from the first change on. So while there is no trace of one,
     * all members that stay have to show that they know what it is.
     */
    Mono<Void> requireRelease(RaftView view, Membership wanted) {
        return Flux.fromIterable(view.membership().members().keySet())
                .filter(node -> view.membership().isPlain() && wanted.hasMember(node) && !node.equals(parts.self()))
                .flatMap(this::requireRelease, Membership.MAX_MEMBERS)
                .then();
    }

    private Mono<PeerReply> requireRelease(NodeId node) {
        return Mono.defer(() -> peers.client(node).call(PROBE, parts.timing().electionTimeoutMax()))
                .onErrorMap(failure -> new RaftException.Rejected(
                        node + " does not answer, and its release may not know changes of the members: start it, or"
                                + " leave it out",
                        failure))
                .doOnNext(reply -> {
                    if (!(reply.response() instanceof Forwarded)) {
                        throw new RaftException.Rejected(
                                node + " runs a release that does not know changes of the members: upgrade it first",
                                null);
                    }
                });
    }

    /**
     * Makes sure that the log has a membership, because the first release refuses such a log and its directory. It
     * would pass over the entry that switches the command version.
     */
    void shutOutFirstRelease() {
        RaftView view = leading();
        if (view.membership().isPlain()) {
            loop.step(new MembershipProposed(
                    view.epoch(), withData(view.membership(), Collections.singletonMap(parts.self(), ownData))));
            if (loop.view().membership().isPlain()) {
                throw new RaftException.Unavailable(parts.self() + " is handing over its leadership");
            }
        }
    }

    /** With the addresses at which members answer that have moved, unless the request names another one. */
    Membership located(Membership wanted, Membership now) {
        SortedMap<NodeId, Member> members = new TreeMap<>(wanted.members());
        members.replaceAll((node, member) -> {
            Member known = now.members().get(node);
            boolean isNamed = !member.address().isEmpty()
                    && (known == null || !member.address().equals(known.address()));
            String address = isNamed ? null : peers.movedTo(node, member.data());
            return address == null ? member : member.at(address);
        });
        return members.equals(wanted.members())
                ? wanted
                : new Membership(wanted.voters(), wanted.outgoing(), members, wanted.target());
    }

    /** @param data of those that are new, or have lost theirs */
    static Membership withData(Membership wanted, Map<NodeId, Long> data) {
        SortedMap<NodeId, Member> members = new TreeMap<>(wanted.members());
        members.replaceAll((node, member) -> member.withData(data.getOrDefault(node, member.data())));
        return new Membership(wanted.voters(), members);
    }

    MembershipReport begin(long expected, Membership asked, Set<NodeId> newcomers) {
        RaftView view = leading();
        Membership now = view.membership();
        Membership wanted = located(asked, now);
        if (isUnderWay(wanted, now)) {
            return report();
        }
        if (expected != 0 && !isUnderWay(asked, now)) {
            requireAsRead(expected, wanted, now);
        }
        List<NodeId> silent = silent(wanted, newcomers);
        if (2 * silent.size() >= wanted.voters().size()) {
            throw new RaftException.Rejected(
                    "Of the new voters, " + wanted.voters() + ", too few can be reached: " + silent
                            + " do not answer. Start them, or name others",
                    null);
        }
        Membership before = now.target();
        if (before != null) {
            // A member that has lost its data is still to be taken in again.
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
        if (!isThere && !next.equals(now)) {
            requireAddresses(wanted);
            loop.step(new MembershipProposed(view.epoch(), next));
            if (!loop.view().membership().equals(next)) {
                throw new RaftException.Unavailable("An earlier change of the members is not committed yet");
            }
        }
        return report();
    }

    /** Members that were read during a change list future voters as learners. Nobody has asked that they stay so. */
    private void requireAsRead(long version, Membership wanted, Membership now) {
        if (version != report().version()) {
            throw new RaftException.Rejected(
                    "The members have been changed since they were read, and are " + now + ": read them again", null);
        }
        List<NodeId> heldBack = now.end().voters().stream()
                .filter(node -> !now.voters().contains(node) && wanted.hasMember(node) && !wanted.hasVoter(node))
                .toList();
        if (!heldBack.isEmpty()) {
            throw new RaftException.Rejected(
                    "The members were read during a change, so " + heldBack
                            + " would stay without a vote: wait for its end and read them again, or name all members anew",
                    null);
        }
    }

    /**
     * Whether these are the members already, or will be. Then the version does not count: who got no answer asks again,
     * perhaps another leader, and the first request has changed it.
     */
    private static boolean isUnderWay(Membership asked, Membership now) {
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
