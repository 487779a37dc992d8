package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.FetchSnapshot;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftRequest.GetDigest;
import io.github.reactiveraft.api.model.RaftRequest.GetEntries;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.runtime.internal.admin.OperatorRequests;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.compat.MissedReadmissionCheck;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.member.MembershipRequestHandler;
import io.github.reactiveraft.core.runtime.internal.member.UpgradeCommandSwitch;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeMeters;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import io.github.reactiveraft.core.runtime.internal.peer.MemberHeaps;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.RepairEntrySource;
import io.github.reactiveraft.core.runtime.internal.role.ElectionTimer;
import io.github.reactiveraft.core.runtime.internal.role.Handovers;
import io.github.reactiveraft.core.runtime.internal.speed.SpeedCheck;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import io.github.reactiveraft.core.runtime.internal.state.StateDigests;
import io.github.reactiveraft.core.runtime.internal.state.WitnessRequests;
import reactor.core.publisher.Mono;

/** Leads each request that needs no step of the core to the part that answers it. */
record RequestRouter(
        RaftLoop loop,
        ElectionTimer electionTimer,
        Handovers handovers,
        ConnectionCheck connections,
        SpeedCheck speeds,
        HeapAccount heap,
        Reporter reporter,
        MembershipRequestHandler memberships,
        UpgradeCommandSwitch<?> upgrades,
        OperatorRequests operators,
        ClientFrontend<?, ?, ?> frontend,
        SnapshotCatalog snapshots,
        RepairEntrySource repairSource,
        StateDigests<?> digests,
        NodeMeters meters,
        ClientGateway clients)
        implements RequestHandler {

    @Override
    public Mono<RaftResponse> handle(Sender from, RaftRequest request) {
        if (request instanceof Forward forward) {
            speeds.onForwarded(from.node(), forward.payload());
            return forward.kind() == Forward.Kind.CHANGE_MEMBERS
                    ? ForwardedAnswers.answer(memberships.change(forward.payload()))
                    : frontend.forwarded(forward);
        }
        if (request instanceof FetchSnapshot fetch) {
            snapshots.asked(from.node(), fetch);
            return snapshots.chunk(fetch).doOnNext(meters::fetchAnswered);
        }
        if (request instanceof GetEntries wanted) {
            return repairSource.answer(wanted);
        }
        if (request instanceof GetDigest digest) {
            return Mono.fromSupplier(() -> digests.answer(digest));
        }
        throw new IllegalArgumentException("Nobody answers " + request);
    }

    @Override
    public Mono<RaftResponse> receive(Sender from, PeerMessage message) {
        if (MessageType.of(message) == MessageType.SUBMIT_BATCH) {
            speeds.onForwarded(from.node(), message.payload());
            return frontend.forwardedBatch(message.payload());
        }
        return ForwardedAnswers.answer(Mono.defer(() -> answer(from.node(), message)));
    }

    private Mono<Bytes> answer(NodeId from, PeerMessage message) {
        MessageType type = MessageType.of(message);
        if (type == null) {
            throw FailureReason.UNKNOWN_QUESTION.attachTo(
                    new RaftException.Rejected(loop.view().self() + " does not know this question: upgrade it", null));
        }
        return switch (type) {
            case MEMBERS_REPORT -> memberships.report();
            case COMMITTED_MEMBERS -> Mono.just(MissedReadmissionCheck.answer(loop.view()));
            case UNDERSTOOD_VERSION -> memberships.understoodVersion(message.payload());
            case VERSIONS_IN_FORCE -> memberships.versionsInForce();
            case UPGRADE_COMMAND -> upgrades.answer(message.payload());
            case CHECK_CHANGE -> memberships.check(message.payload());
            case DIVERGED -> loop.call(digests::onPeerDiverged);
            case PRESENT_DIGEST -> WitnessRequests.answer(digests, message.payload());
            case HEAP -> Mono.just(MemberHeaps.answer(heap));
            case REPORT -> reporter.answer();
            case IS_PENDING -> frontend.proposals().answerIsPending(message.payload());
            case SPEED -> speeds.answer(from, message.payload());
            case RESIGNING ->
                loop.call(() -> {
                    handovers.onAnnounced(from.equals(loop.view().leader()), message.payload());
                    return Bytes.empty();
                });
            case PING -> Mono.just(Bytes.empty());
            case CALL_BACK -> connections.callBack(from);
            case CAN_LEAD -> connections.answerCanLead(from, message.payload());
            case TRANSFER -> operators.answerTransfer(message.payload());
            case HANDSHAKE, SUBMIT_BATCH -> throw new IllegalArgumentException(type + " is answered elsewhere");
        };
    }

    @Override
    public void gone(Sender from) {
        loop.execute(() -> electionTimer.disconnected(from));
    }
}
