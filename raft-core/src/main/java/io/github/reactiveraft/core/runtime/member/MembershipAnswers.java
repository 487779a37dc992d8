package io.github.reactiveraft.core.runtime.member;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.MembershipCodec;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.client.LeaderForwarding;
import io.github.reactiveraft.core.runtime.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.peer.MissedAdmissions;
import io.github.reactiveraft.core.runtime.peer.PeerClients;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Answers requests about the membership, if this node leads. Before a change, it asks new members who they are. */
public final class MembershipAnswers {

    /** Nodes may be just starting. */
    private static final int START_RETRIES = 10;

    /** A change is begun or refused after so many election timeouts, whoever does not answer. */
    static final int BEGIN_TIMEOUTS = 4 * START_RETRIES;

    private final NodeParts parts;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final MembershipProposer proposer;
    private final VersionSwitch versions;

    MembershipAnswers(
            NodeParts parts, RaftLoop loop, PeerClients peers, MembershipProposer proposer, VersionSwitch versions) {
        this.parts = parts;
        this.loop = loop;
        this.peers = peers;
        this.proposer = proposer;
        this.versions = versions;
    }

    /** Answers another member, or this node itself. */
    public Mono<RaftResponse> answer(Forward request) {
        return Mono.defer(() -> result(request))
                .<RaftResponse>map(LeaderForwarding::done)
                .onErrorResume(RaftException.class, refused -> Mono.just(LeaderForwarding.failed(refused)));
    }

    private Mono<Bytes> result(Forward request) {
        if (request.kind() == Forward.Kind.CHANGE_MEMBERS) {
            return change(request.payload()).map(MembershipReport::encode);
        }
        if (request.payload().length() == 0) {
            return proposer.onLoop(proposer::report).map(MembershipReport::encode);
        }
        if (request.equals(MissedAdmissions.QUESTION)) {
            return Mono.just(MissedAdmissions.answer(loop.view()));
        }
        if (request.equals(VersionSwitch.UNDERSTOOD)) {
            return Mono.just(versions.understood());
        }
        if (request.equals(VersionSwitch.IN_FORCE)) {
            return versions.raise().map(told -> Bytes.of(Codec.utf8().encode(told.toString())));
        }
        throw new RaftException.Rejected(parts.self() + " does not know this question: upgrade it", null);
    }

    /** The version of the membership to replace, 0 for any; then the wanted one. */
    static Bytes encode(long version, Membership wanted) {
        Bytes encoded = MembershipCodec.encode(wanted);
        return Bytes.of(ByteBuffer.allocate(Long.BYTES + encoded.length())
                .putLong(version)
                .put(encoded.buffer())
                .array());
    }

    private Mono<MembershipReport> change(Bytes payload) {
        long expected;
        Membership wanted;
        try {
            ByteBuffer in = payload.buffer();
            expected = in.remaining() < Long.BYTES ? 0 : in.getLong();
            wanted = MembershipCodec.decode(in);
        } catch (IllegalArgumentException malformed) {
            return Mono.error(new RaftException.Rejected(String.valueOf(malformed.getMessage()), malformed));
        }
        return proposer.onLoop(proposer::leading)
                .flatMap(view -> proposer.requireRelease(view, wanted).thenReturn(view))
                .flatMapMany(view -> Flux.fromIterable(wanted.members().entrySet())
                        .filter(member -> !view.membership().hasMember(member.getKey())))
                .flatMap(this::dataOf, Membership.MAX_MEMBERS)
                .collectList()
                .flatMap(newcomers -> begin(expected, wanted, newcomers));
    }

    private Mono<MembershipReport> begin(long expected, Membership wanted, List<Newcomer> newcomers) {
        Map<NodeId, Long> data = new TreeMap<>();
        newcomers.forEach(newcomer -> data.put(newcomer.node(), newcomer.data()));
        return awaitMajority(wanted, data.keySet()).then(proposer.onLoop(() -> {
            newcomers.forEach(newcomer -> versions.requireUnderstood(newcomer.node(), newcomer.commandVersion()));
            return proposer.begin(expected, MembershipProposer.withData(wanted, data), data.keySet());
        }));
    }

    /** Members that have just started anew, perhaps elsewhere, get some time to answer. */
    private Mono<Boolean> awaitMajority(Membership wanted, Set<NodeId> newcomers) {
        return proposer.onLoop(() -> 2 * proposer.silent(wanted, newcomers).size()
                        < wanted.voters().size())
                .filter(isReached -> isReached)
                .repeatWhenEmpty(empties ->
                        empties.take(START_RETRIES).delayElements(parts.timing().electionTimeoutMax(), parts.loop()));
    }

    private record Newcomer(NodeId node, long data, int commandVersion) {}

    /** A node that is no member yet refuses to answer, but says who it is. */
    private Mono<Newcomer> dataOf(Map.Entry<NodeId, Member> member) {
        NodeId node = member.getKey();
        String address = member.getValue().address();
        return Mono.defer(() -> {
                    peers.locate(node, address);
                    return peers.client(node)
                            .call(new GetStatus(), parts.timing().electionTimeoutMax());
                })
                .retryWhen(Retry.fixedDelay(START_RETRIES, parts.timing().electionTimeoutMax())
                        .scheduler(parts.loop())
                        .onRetryExhaustedThrow((spec, last) -> last.failure()))
                .map(reply -> usableData(node, reply))
                .onErrorMap(failure -> failure instanceof RaftException.Rejected
                        ? failure
                        : new RaftException.Rejected(
                                node + " cannot be added, because it does not answer ("
                                        + (failure instanceof TimeoutException
                                                ? "no answer in time"
                                                : failure.getMessage())
                                        + "): start it, with the setting to join",
                                failure))
                .flatMap(data -> versions.ofNewcomer(node).map(version -> new Newcomer(node, data, version)));
    }

    /** Entries of another era would stay below a snapshot, and refuse those of this cluster. */
    private long usableData(NodeId node, PeerReply reply) {
        if (reply.response() instanceof Status status
                && status.lastIndex() > 0
                && !Era.of(status.term()).equals(Era.of(loop.view().term()))) {
            throw new RaftException.Rejected(
                    node + " cannot be added with its data, because the cluster went on without it after the loss of a"
                            + " majority: start it in an empty directory, with the setting to join",
                    null);
        }
        return reply.from().incarnation().drawn();
    }
}
