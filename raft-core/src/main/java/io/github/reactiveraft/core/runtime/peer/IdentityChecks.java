package io.github.reactiveraft.core.runtime.peer;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.log.EstablishedLogCheck;
import io.github.reactiveraft.core.runtime.log.LogCache;
import io.github.reactiveraft.core.runtime.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.loop.StatusPublisher;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Finds out from the other members whether this node still is the one that they know: it can have lost its data, hold
 * an older copy of it, have been founded with other members, or have been removed. Its own disk tells none of that.
 */
public final class IdentityChecks {

    private final NodeParts parts;
    private final RaftLoop loop;
    private final EstablishedLogCheck establishedLog;
    private final LostDataCheck lostData;
    private final StaleCopyCheck staleCopy;
    private final FoundingCheck founding;
    private final RemovalCheck removal;
    private final MissedAdmissions admissions;
    private final PeerClients peers;
    private final Sinks.Many<NodeId> refusing = Sinks.many().multicast().directBestEffort();

    public IdentityChecks(
            NodeParts parts,
            RaftLoop loop,
            LogCache log,
            Recovered recovered,
            StatusPublisher publisher,
            PeerClients peers) {
        this.parts = parts;
        this.loop = loop;
        this.peers = peers;
        establishedLog = new EstablishedLogCheck(log, recovered);
        lostData = new LostDataCheck(parts.self(), publisher);
        staleCopy = new StaleCopyCheck(parts, loop);
        founding = new FoundingCheck(parts, loop, recovered.membership(), establishedLog, publisher, peers);
        removal = new RemovalCheck(parts.self(), loop, publisher);
        admissions = new MissedAdmissions(parts, peers, loop::view);
    }

    /** Reads what it needs of the log; completes before the node runs. */
    public Mono<Void> read() {
        return establishedLog.read();
    }

    /** Makes contact with all nodes that can be reached, and tells the core what follows. */
    public Flux<Event> events(Flux<PeerClient> reachable) {
        return Flux.merge(
                founding.resignations(),
                removal.reports().then(Mono.empty()),
                new PeerHandshake(parts, reachable, this::introduce, loop::view).met(this::gone),
                refusing.asFlux().onBackpressureDrop().concatMap(this::introduceAgain, 1));
    }

    /** Signals when a member is removed, or named with other data: then it arrives again. Never for other nodes. */
    private Mono<?> gone(NodeId peer) {
        Membership then = loop.view().membership();
        if (!then.hasMember(peer)) {
            return Mono.never();
        }
        return loop.milestones()
                .map(RaftView::membership)
                .filter(now -> !now.hasMember(peer) || now.dataOf(peer) != then.dataOf(peer))
                .next()
                .doOnNext(now -> {
                    if (!now.hasMember(peer)) {
                        lostData.forget(peer);
                    }
                });
    }

    private Flux<Event> introduce(PeerClient peer) {
        return founding.introduce(peer).doOnNext(removal::heard).flatMapMany(reply -> admissions.about(reply.from()));
    }

    /** A member that was away may not know those that have joined since, and forgets them when it restarts. */
    private Flux<Event> introduceAgain(NodeId peer) {
        Duration pause = parts.timing().electionTimeoutMax();
        return introduce(peers.client(peer))
                .take(pause, parts.loop())
                .concatWith(Mono.delay(pause, parts.loop()).then(Mono.empty()));
    }

    /** A peer answered with its status or a refusal; on the loop only. */
    public void heard(PeerReply reply) {
        lostData.heard(reply);
        staleCopy.heard(reply);
        if (reply.response() instanceof Refused refused && refused.reason() == Refused.Reason.SENDER) {
            founding.refused(reply.from().node());
            refusing.emitNext(reply.from().node(), FAIL_FAST);
        }
    }

    /** Whether this node may stand for election. */
    public boolean mayStand(RaftView view) {
        return removal.problem() == null && founding.mayLead(view);
    }

    public FoundingCheck founding() {
        return founding;
    }

    /** Why a wrong list of members keeps the node from serving; null if none does. From any thread. */
    public @Nullable RaftException wrongMembers() {
        return founding.problem();
    }

    /** Why members do not count this node; null if they do. From any thread. */
    public @Nullable RaftException lostData() {
        return lostData.problem();
    }

    /** What to do because this node was removed; null if it was not. From any thread. */
    public @Nullable RaftException removal() {
        return removal.problem();
    }
}
