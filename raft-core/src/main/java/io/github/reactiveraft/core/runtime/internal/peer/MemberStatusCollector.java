package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Asks every member for its status. */
public final class MemberStatusCollector {

    private static final Logger LOG = LoggerFactory.getLogger(MemberStatusCollector.class);

    private final GroupContext group;
    private final RaftTransport transport;
    private final Supplier<List<PeerClient>> peers;
    private final Supplier<RaftView> views;
    private final StatusPublisher publisher;

    public MemberStatusCollector(
            GroupContext group,
            RaftTransport transport,
            Supplier<List<PeerClient>> peers,
            Supplier<RaftView> views,
            StatusPublisher publisher) {
        this.group = group;
        this.transport = transport;
        this.peers = peers;
        this.views = views;
        this.publisher = publisher;
    }

    /** All members in the order of their names, this one included. */
    public Mono<List<MemberStatus>> ask() {
        return Flux.fromIterable(peers.get())
                .flatMap(this::ask, Membership.MAX_MEMBERS)
                .concatWith(Mono.fromSupplier(
                        () -> new MemberStatus(group.self(), transport.address(), Optional.of(publisher.status()))))
                .collectSortedList(Comparator.comparing(MemberStatus::node));
    }

    private Mono<MemberStatus> ask(PeerClient peer) {
        return peer.call(new RaftRequest.GetStatus(), group.timing().electionTimeoutMax())
                .map(reply -> status(peer, reply))
                .onErrorResume(failure -> {
                    LOG.debug("No status from {}: {}", peer.id(), failure.toString());
                    boolean isSilent = failure instanceof TimeoutException;
                    return Mono.just(without(peer, isSilent ? "No answer in time" : failure.getMessage()));
                });
    }

    private MemberStatus status(PeerClient peer, PeerReply reply) {
        if (reply.response() instanceof Status status) {
            Refused refusal = PeerMismatch.to(reply.from(), views.get());
            return new MemberStatus(
                    peer.id(),
                    peer.address(),
                    Optional.of(toStatus(peer, status)),
                    Optional.ofNullable(refusal).map(Refused::message));
        }
        boolean hasHandshake = views.get().binding().handshakes().of(reply.from()) != null;
        Refused objection = hasHandshake && reply.from().node().equals(peer.id())
                ? PeerMismatch.to(reply.from(), views.get())
                : null;
        RaftResponse why = objection == null ? reply.response() : objection;
        return without(peer, why instanceof Refused refused ? refused.message() : "No status");
    }

    private static MemberStatus without(PeerClient peer, @Nullable String problem) {
        return new MemberStatus(peer.id(), peer.address(), Optional.empty(), Optional.ofNullable(problem));
    }

    private static RaftStatus toStatus(PeerClient peer, Status status) {
        return new RaftStatus(
                peer.id(),
                status.role(),
                status.term(),
                Optional.ofNullable(status.leader()),
                status.lastIndex(),
                status.commitIndex(),
                status.lastApplied(),
                StorageHealth.UNKNOWN);
    }
}
