package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.MembershipCodec;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.member.NewMemberCheck.Newcomer;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import reactor.core.publisher.Mono;

/** Answers requests about the membership and the command versions. Most of them need this node to lead. */
public final class MembershipRequestHandler {

    /** Nodes may be just starting. */
    private static final int START_RETRIES = 10;

    /** A change is begun or refused after so many election timeouts, whoever does not answer. */
    static final int BEGIN_TIMEOUTS = 4 * START_RETRIES;

    private final GroupContext group;
    private final RaftLoop loop;
    private final MembershipProposer proposer;
    private final VersionSwitch versions;
    private final NewMemberCheck newcomers;

    MembershipRequestHandler(
            GroupContext group,
            RaftLoop loop,
            MembershipProposer proposer,
            VersionSwitch versions,
            NewMemberCheck newcomers) {
        this.group = group;
        this.loop = loop;
        this.proposer = proposer;
        this.versions = versions;
        this.newcomers = newcomers;
    }

    /** The membership, and how much of the log each member has. */
    public Mono<Bytes> report() {
        return loop.call(proposer::report).map(MembershipReport::encode);
    }

    /** The newest command version that this node understands. */
    public Mono<Bytes> understoodVersion(Bytes question) {
        return Mono.fromSupplier(() -> versions.understood(question));
    }

    /** The command versions, after this node has switched if it can. */
    public Mono<Bytes> versionsInForce() {
        return versions.raise().map(told -> Bytes.of(Codec.utf8().encode(told.toString())));
    }

    /** Begins a change, and answers with a report. */
    public Mono<Bytes> change(Bytes request) {
        return examine(request, START_RETRIES, proposer::begin);
    }

    /** Refuses what {@link #change} would refuse, and changes nothing. It does not wait as long for nodes to start. */
    public Mono<Bytes> check(Bytes request) {
        return examine(request, 1, (expected, wanted, added) -> {
            proposer.firstStep(expected, wanted, added);
            return proposer.report();
        });
    }

    /** The version of the membership to replace, 0 for any; then the wanted one. */
    static Bytes encode(long version, Membership wanted) {
        Bytes encoded = MembershipCodec.encode(wanted);
        return Bytes.of(ByteBuffer.allocate(Long.BYTES + encoded.length())
                .putLong(version)
                .put(encoded.buffer())
                .array());
    }

    private interface Decision {
        MembershipReport make(long expected, Membership wanted, Set<NodeId> added);
    }

    private Mono<Bytes> examine(Bytes request, int retryCount, Decision decision) {
        long expected;
        Membership wanted;
        try {
            ByteBuffer in = request.buffer();
            expected = in.remaining() < Long.BYTES ? 0 : in.getLong();
            wanted = MembershipCodec.decode(in);
        } catch (IllegalArgumentException malformed) {
            return Mono.error(new RaftException.Rejected(String.valueOf(malformed.getMessage()), malformed));
        }
        return loop.call(proposer::leading)
                .flatMapIterable(view -> wanted.members().entrySet().stream()
                        .filter(member -> !view.membership().hasMember(member.getKey()))
                        .toList())
                .flatMap(
                        member ->
                                newcomers.ask(member.getKey(), member.getValue().address(), retryCount),
                        Membership.MAX_MEMBERS)
                .collectMap(newcomer -> newcomer.sender().node(), newcomer -> newcomer, TreeMap::new)
                .delayUntil(added -> proposer.requireUnderstood(wanted))
                .delayUntil(added -> awaitMajority(wanted, added.keySet(), retryCount))
                .flatMap(added -> loop.call(() -> decision.make(expected, admitted(wanted, added), added.keySet())))
                .onErrorResume(
                        RaftException.Rejected.class, refusal -> loop.call(() -> unlessUnderWay(wanted, refusal)))
                .map(MembershipReport::encode);
    }

    /**
     * Throws the refusal, unless the wanted change is under way already. The request may be a repeated one, whose
     * change goes on even if a new member has stopped answering.
     */
    private MembershipReport unlessUnderWay(Membership wanted, RaftException.Rejected refusal) {
        if (!MembershipProposer.isUnderWay(wanted, proposer.leading().membership())) {
            throw refusal;
        }
        return proposer.report();
    }

    private Membership admitted(Membership wanted, Map<NodeId, Newcomer> added) {
        Membership now = proposer.leading().membership();
        if (!wanted.members().keySet().stream().allMatch(node -> now.hasMember(node) || added.containsKey(node))) {
            throw new RaftException.Unavailable("A member was removed meanwhile: try again");
        }
        Map<NodeId, Long> data = new TreeMap<>();
        added.forEach((node, newcomer) -> {
            newcomers.require(newcomer);
            data.put(node, newcomer.sender().incarnation().drawn());
        });
        return MembershipProposer.withData(wanted, data);
    }

    /** Members that have just started anew, perhaps elsewhere, get some time to answer. */
    private Mono<Boolean> awaitMajority(Membership wanted, Set<NodeId> added, int retryCount) {
        return loop.call(() -> 2 * proposer.silent(wanted, added).size()
                        < wanted.voters().size())
                .filter(isReached -> isReached)
                .repeatWhenEmpty(empties ->
                        empties.take(retryCount).delayElements(group.timing().electionTimeoutMax(), group.loop()));
    }
}
