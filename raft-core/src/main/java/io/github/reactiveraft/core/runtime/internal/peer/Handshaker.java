package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.EntryTimestamps;
import io.github.reactiveraft.core.runtime.internal.log.LogClock;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.compat.OlderPeers;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.function.Tuples;

/** Exchanges handshakes with other nodes, and hands them to the core. From any thread; answers on the loop. */
public final class Handshaker {

    private final GroupContext group;
    private final RaftTransport transport;
    private final Supplier<RaftLoop> loops;
    private final EntryTimestamps logTime;
    private final BiConsumer<Sender, String> addresses;

    /**
     * @param loops supplies the loop, which is built later
     * @param addresses is told where a node says that it is, once the core has its handshake
     */
    public Handshaker(
            GroupContext group,
            RaftTransport transport,
            Supplier<RaftLoop> loops,
            EntryTimestamps logTime,
            BiConsumer<Sender, String> addresses) {
        this.group = group;
        this.transport = transport;
        this.loops = loops;
        this.logTime = logTime;
        this.addresses = addresses;
    }

    /**
     * What a peer must have been told before it gets any other request.
     *
     * @param leadsIn the term if the peer leads, else 0: each new leader is asked for the log's time
     */
    record News(@Nullable ClusterIdentity cluster, boolean isBound, boolean isMember, long directory, long leadsIn) {

        /** That a peer no longer leads is no news: the request for its vote must not wait for a handshake. */
        boolean addsTo(@Nullable News told) {
            return told == null
                    || !told.equals(
                            new News(cluster, isBound, isMember, directory, leadsIn == 0 ? told.leadsIn : leadsIn));
        }
    }

    News newsFor(NodeId peer) {
        RaftView view = view();
        ClusterBindingState binding = view.binding();
        Membership members = view.membership();
        return new News(
                binding.cluster(),
                binding.isBound(),
                members.hasMember(peer),
                members.dataOf(peer),
                binding.isBound() && peer.equals(view.leader()) ? view.term() : 0);
    }

    RaftView view() {
        return loops.get().view();
    }

    /** Tells a peer about this node, and emits its answer once the core has that. */
    Mono<PeerReply> exchange(PeerClient peer) {
        return loops.get()
                .call(() -> Tuples.of(newsFor(peer.id()), MessageType.HANDSHAKE.message(own(peer.id()))))
                .flatMap(told -> {
                    long askedAt = group.time().logNanos();
                    return peer.sendUnchecked(told.getT2())
                            .flatMap(reply -> loops.get().call(() -> answered(peer.id(), reply, askedAt)))
                            .doOnNext(reply -> peer.told(told.getT1()));
                });
    }

    private Bytes own(NodeId peer) {
        LogClock.Reading time = logTime.reading(view().role() == Role.LEADER);
        return new HandshakeMessage(
                        view().handshakeFor(peer),
                        transport.advertisedAddress(),
                        time,
                        logTime.start().tenure(view()))
                .encode();
    }

    private PeerReply answered(NodeId peer, PeerReply reply, long askedAt) {
        Sender from = reply.from();
        RaftResponse response = reply.response();
        if (!from.node().equals(peer)) {
            return reply;
        }
        if (response instanceof Forwarded answer && answer.outcome() == Forwarded.Outcome.DONE) {
            HandshakeMessage message = decode(answer.payload());
            loops.get().step(new Event.HandshakeReceived(from, message.handshake()));
            // Only an answer is known to be recent: a request may have been on its way for any time.
            if (view().strangerRefusal(from) == null && view().handshakeRefusal(from, message.handshake()) == null) {
                if (peer.equals(view().leader())) {
                    logTime.heardLeader(message.logTime(), askedAt);
                    logTime.start().onLeaderTime(message.logTime().millis(), message.tenure());
                } else {
                    logTime.heard(peer, message.logTime());
                }
            }
        } else if (OlderPeers.isUnknown(response)) {
            loops.get().step(new Event.HandshakeReceived(from, Handshake.UNSUPPORTED));
        }
        return reply;
    }

    private static HandshakeMessage decode(Bytes payload) {
        try {
            return HandshakeMessage.decode(payload);
        } catch (IllegalArgumentException malformed) {
            throw new RaftException.Rejected("The handshake is malformed: " + malformed.getMessage(), malformed);
        }
    }

    /** Answers the handshake of another node. If that binds this one, the answer waits for the storage. */
    public Mono<RaftResponse> answer(Sender from, PeerMessage request) {
        RaftLoop loop = loops.get();
        Mono<RaftView> settled = loop.milestones()
                .filter(view -> view.binding().isBound() || view.binding().stage() == ClusterBindingState.Stage.UNBOUND)
                .next()
                .timeout(group.timing().electionTimeoutMin(), Mono.empty(), group.loop());
        return loop.<RaftResponse>call(() -> received(from, decode(request.payload())))
                .switchIfEmpty(settled.then(
                        loop.call(() -> new Forwarded(Forwarded.Outcome.DONE, own(from.node()), "", null))))
                .onErrorResume(
                        RaftException.class,
                        failure -> Mono.just(
                                new Refused(Refused.Reason.NOT_RUNNING, String.valueOf(failure.getMessage()))));
    }

    private @Nullable Refused received(Sender from, HandshakeMessage message) {
        Refused oldCopy = view().handshakeRefusal(from, message.handshake());
        if (oldCopy == null) {
            loops.get().step(new Event.HandshakeReceived(from, message.handshake()));
            addresses.accept(from, message.address());
        }
        return oldCopy;
    }
}
