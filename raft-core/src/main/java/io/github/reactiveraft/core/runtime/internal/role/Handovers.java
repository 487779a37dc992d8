package io.github.reactiveraft.core.runtime.internal.role;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftResponse.Standing;
import io.github.reactiveraft.core.protocol.Effect.HandOver;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.HandoverAsked;
import io.github.reactiveraft.core.protocol.Event.HandoverLapsed;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.leadership.FormerLeader;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverCooldown;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule.Callers;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Leadership transfers (thesis §3.10). The leader tells the voters, asks its successor to take over, and limits the
 * wait.
 */
public final class Handovers {

    private static final Logger LOG = LoggerFactory.getLogger(RoleFlows.class);

    private final GroupContext group;
    private final PeerClients peers;
    private final FormerLeader formerLeader = new FormerLeader();
    private final HandoverCooldown cooldown;
    private final Sinks.Many<HandOver> effects = Sinks.many().multicast().directBestEffort();

    Handovers(GroupContext group, PeerClients peers, HandoverCooldown cooldown) {
        this.group = group;
        this.peers = peers;
        this.cooldown = cooldown;
    }

    /** The successor has the whole log, and can be asked now; on the loop only. */
    public void ask(HandOver effect) {
        effects.emitNext(effect, FAIL_FAST);
    }

    /** Passes on what a leader proposes by itself, and adds {@link HandoverLapsed} for each handover that fails. */
    Flux<Event> watch(RaftView view, Flux<Event> proposals) {
        return proposals
                .mergeWith(effects.asFlux()
                        .flatMap(handover -> announcement().mergeWith(refusal(handover, view.epoch()))))
                .publish(events -> events.mergeWith(timeouts(events, view.epoch())));
    }

    /**
     * Tells the voters that this leader is leaving, so that a failed handover is not taken for a crash. Never emits.
     */
    public Mono<Event> announcement() {
        return announcement(Bytes.empty());
    }

    /** Begins the group's cooldown after a handover for speed, here and on all voters. Emits nothing. */
    Mono<Event> beginCooldown() {
        return Mono.defer(() -> announcement(Bytes.of(new byte[] {(byte) cooldown.begin(1)})));
    }

    private Mono<Event> announcement(Bytes payload) {
        return Flux.defer(() -> Flux.fromIterable(peers.voters()))
                .flatMap(peer -> peer.ask(
                        MessageType.RESIGNING.message(payload), group.timing().electionTimeoutMax()))
                .then(Mono.empty());
    }

    /**
     * Takes an announcement; on the loop only.
     *
     * @param isOfLeader false if it comes so late that another member leads already
     */
    public void onAnnounced(boolean isOfLeader, Bytes payload) {
        if (isOfLeader) {
            formerLeader.onResigning();
        }
        if (payload.length() > 0) {
            cooldown.begin(payload.buffer().get());
        }
    }

    void onLeading(RaftView view, Callers callers) {
        cooldown.onLeading(view.self(), view.membership(), callers);
    }

    boolean isCoolingDown() {
        return !cooldown.timeLeft().isZero();
    }

    FormerLeader formerLeader() {
        return formerLeader;
    }

    /** Asks the successor to start an election. If it refuses or does not answer, the leader goes on. */
    private Mono<Event> refusal(HandOver handover, long epoch) {
        return peers.client(handover.successor())
                .ask(handover.request(), group.handoverTimeout())
                .map(reply -> reply.response() instanceof Standing answer && answer.isStanding())
                .defaultIfEmpty(false)
                .filter(isStanding -> !isStanding)
                .doOnNext(refused -> LOG.info("node={} {} does not take over", group.logName(), handover.successor()))
                .map(refused -> new HandoverLapsed(epoch));
    }

    /** Ends each handover after its timeout. Otherwise it would never end if the successor never gets the whole log. */
    private Flux<Event> timeouts(Flux<Event> events, long epoch) {
        return events.ofType(HandoverAsked.class)
                .onBackpressureDrop()
                .concatMap(
                        asked -> Mono.delay(group.handoverTimeout(), group.loop())
                                .takeUntilOther(events.ofType(HandoverLapsed.class)),
                        0)
                .map(waited -> new HandoverLapsed(epoch));
    }
}
