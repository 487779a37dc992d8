package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.MemberHeaps;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.time.Duration;
import java.util.EnumSet;
import java.util.concurrent.TimeoutException;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Asks nodes that are to be added who they are. Only an empty node, or one of the same cluster, can be admitted. */
final class NewMemberCheck {

    private final GroupContext group;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final VersionSwitch versions;

    record Newcomer(Sender sender, int commandVersion) {}

    NewMemberCheck(GroupContext group, RaftLoop loop, PeerClients peers, VersionSwitch versions) {
        this.group = group;
        this.loop = loop;
        this.peers = peers;
        this.versions = versions;
    }

    /**
     * Fails if the node does not answer, or cannot be added.
     *
     * @param retryCount how often to ask again, because the node may be just starting
     */
    Mono<Newcomer> ask(NodeId node, String address, int retryCount) {
        Duration timeout = group.timing().electionTimeoutMax();
        Mono<PeerReply> answer = Mono.defer(() -> {
            PeerClient peer = peers.client(node);
            if (!address.equals(peer.address())) {
                peers.prefer(node, address);
            }
            return loop.view().binding().isBound() ? peer.handshake(timeout) : peer.call(new GetStatus(), timeout);
        });
        // A host starts its replicas by itself, and reports why it cannot.
        String advice = group.host().isShared()
                ? "'raft hosts' shows what keeps that host from running the replica"
                : "start it, with the setting to join";
        return answer.retryWhen(Retry.fixedDelay(retryCount, timeout)
                        .scheduler(group.loop())
                        .onRetryExhaustedThrow((spec, last) -> last.failure()))
                .onErrorMap(failure -> refusal(
                        node,
                        "it does not answer ("
                                + (failure instanceof TimeoutException ? "no answer in time" : failure.getMessage())
                                + "): " + advice))
                .doOnNext(reply -> requireUsable(node, reply))
                .delayUntil(reply -> requireRoom(node))
                .flatMap(reply -> versions.ofNewcomer(node).map(version -> new Newcomer(reply.from(), version)));
    }

    private Mono<Void> requireRoom(NodeId node) {
        return new MemberHeaps(group, peers)
                .isTooSmall(node)
                .filter(yes -> yes)
                .flatMap(yes -> Mono.error(refusal(
                        node,
                        "the state of " + (group.heap().stateBytes() >> 20) + " MiB does not fit into its heap: "
                                + HeapAccount.REMEDY)));
    }

    private void requireUsable(NodeId node, PeerReply reply) {
        if (reply.response() instanceof Refused refused && isMisdirected(node, reply.from(), refused)) {
            throw refusal(node, "another node answers at its address: " + refused.message());
        }
        requireSameCluster(reply.from());
        // Entries of another era would stay below a snapshot, and refuse those of this cluster.
        if (reply.response() instanceof Status status
                && status.lastIndex() > 0
                && !Era.of(status.term()).equals(Era.of(loop.view().term()))) {
            throw new RaftException.Rejected(
                    node + " cannot be added with its data, because the cluster went on without it after the loss of a"
                            + " majority: start it in an empty directory, with the setting to join",
                    null);
        }
    }

    private static boolean isMisdirected(NodeId node, Sender from, Refused refused) {
        return !from.node().equals(node)
                || EnumSet.of(Refused.Reason.CLUSTER, Refused.Reason.GROUP, Refused.Reason.VERSION)
                        .contains(refused.reason());
    }

    /** Throws unless the node can be admitted now; on the loop only. */
    void require(Newcomer newcomer) {
        requireSameCluster(newcomer.sender());
        versions.requireUnderstood(newcomer.sender().node(), newcomer.commandVersion());
    }

    private void requireSameCluster(Sender from) {
        ClusterBindingState binding = loop.view().binding();
        ClusterIdentity own = binding.cluster();
        Handshake told = binding.handshakes().of(from);
        if (own != null && (told == null || !binding.isBound())) {
            throw new RaftException.Unavailable(
                    "The cluster is just getting its id, or " + from.node() + " is starting");
        }
        if (told == null || (own == null ? !told.isBound() : told.fits(own))) {
            return;
        }
        if (told.supportedLevel() == 0) {
            throw refusal(from.node(), "its release or its storage knows no cluster ids: upgrade it first");
        }
        throw refusal(
                from.node(),
                "it has the data of " + (told.isBound() ? "cluster " + told.cluster() : "a cluster without an id")
                        + ", and this is " + (own == null ? "a cluster without an id" : "cluster " + own)
                        + ": check its address; if that is right and the data is no longer needed, move its directory aside, and start it empty");
    }

    private static RaftException refusal(NodeId node, String reason) {
        return new RaftException.Rejected(node + " cannot be added, because " + reason, null);
    }
}
