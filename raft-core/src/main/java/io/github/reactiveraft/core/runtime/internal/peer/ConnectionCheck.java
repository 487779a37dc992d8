package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.compat.OlderPeers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Finds out which members can call each other. Heartbeats show only that the leader's own connections work, whereas
 * forwarded commands, reads and snapshots need those of the followers. Only a member's own word counts against a
 * connection, so silence changes nothing here, and nor does a release that does not know these questions.
 */
public final class ConnectionCheck {

    /** A connection is broken if so many pings in a row get no answer, which takes two election timeouts. */
    private static final int PING_COUNT = 8;

    private static final int PINGS_PER_TIMEOUT = 4;

    /** In election timeouts: how long to wait for an answer to a call-back, and so for all its pings. */
    private static final int ANSWER_TIMEOUTS = 3;

    // The bits of an answer.
    private static final int CONNECTED = 1;
    private static final int SOUND = 2;

    private final GroupContext group;
    private final PeerClients peers;
    private final Supplier<RaftView> views;
    private final BooleanSupplier isSound;

    /** @param isSound whether this node's disk and state machine keep up; called on the loop */
    public ConnectionCheck(GroupContext group, PeerClients peers, Supplier<RaftView> views, BooleanSupplier isSound) {
        this.group = group;
        this.peers = peers;
        this.views = views;
        this.isSound = isSound;
    }

    /**
     * Keeps {@link GroupContext#oneWay} up to date: a leader asks each follower to call back, once in an election
     * timeout. On a host, the heartbeats between the hosts show the same for all groups at once.
     */
    public Flux<?> run(Flux<RaftView> milestones) {
        return group.host().isShared()
                ? Flux.empty()
                : milestones
                        .distinctUntilChanged(view -> List.of(view.term(), view.role() == Role.LEADER))
                        .doOnNext(view -> group.oneWay().clear())
                        .switchMap(view -> view.role() == Role.LEADER ? callBacks() : Flux.empty());
    }

    private Flux<Integer> callBacks() {
        return Mono.delay(timeouts(1), group.loop())
                .repeat()
                .flatMapIterable(due -> peers.members())
                .flatMap(
                        peer -> peer.ask(MessageType.CALL_BACK.message(), timeouts(ANSWER_TIMEOUTS))
                                .flatMap(reply -> Mono.justOrEmpty(bits(reply)))
                                .doOnNext(bits -> group.oneWay().noteIncoming(peer.id(), (bits & CONNECTED) == 0)),
                        Integer.MAX_VALUE);
    }

    /**
     * Answers {@link MessageType#CALL_BACK} by pinging the asker. It gives up after a number of pings and not after a
     * time, so a pause of this process is no failure. Pings may wait behind data, so any other answer of the asker
     * counts too.
     */
    public Mono<Bytes> callBack(NodeId asker) {
        Mono<PeerReply> ping = Mono.defer(
                        () -> peers.client(asker).ask(MessageType.PING.message(), timeouts(ANSWER_TIMEOUTS)))
                .filter(reply -> reply.response() instanceof Forwarded);
        BooleanSupplier isProven = group.oneWay().outgoingProof(asker);
        return Mono.delay(timeouts(1).dividedBy(PINGS_PER_TIMEOUT), group.loop())
                .repeat()
                .startWith(0L)
                .index()
                .flatMap(turn -> {
                    if (turn.getT1() > 0 && isProven.getAsBoolean()) {
                        return Mono.just(true);
                    }
                    return turn.getT1() < PING_COUNT ? ping.map(reply -> true) : Mono.just(false);
                })
                .next()
                .doOnNext(isConnected -> onCalledBack(asker, isConnected))
                .map(this::answer)
                .subscribeOn(group.loop());
    }

    private void onCalledBack(NodeId asker, boolean isConnected) {
        if (!group.host().isShared() && asker.equals(views.get().leader())) {
            group.oneWay().noteOutgoing(asker, !isConnected);
        }
    }

    /**
     * Whether a voter is sound, and connected both ways with a sound majority.
     *
     * @param countsThisNode whether this node may be one of that majority, whatever its own state machine does
     */
    public Mono<Boolean> canReplace(NodeId voter, boolean countsThisNode) {
        return canLead(voter, countsThisNode ? Bytes.empty() : Bytes.of(new byte[] {1}))
                .defaultIfEmpty(false);
    }

    /** Whether a voter is worth a handover that nobody has asked for. One that does not know the question is. */
    public Mono<Boolean> mayTakeOver(NodeId voter) {
        return canLead(voter, Bytes.empty()).defaultIfEmpty(true);
    }

    /** How long a voter has to say whether it can lead. */
    public Duration canLeadTimeout() {
        return timeouts(ANSWER_TIMEOUTS + 1);
    }

    /** False without an answer; empty if the voter's release or the transport does not know the question. */
    private Mono<Boolean> canLead(NodeId voter, Bytes payload) {
        return Mono.defer(() -> peers.client(voter).send(MessageType.CAN_LEAD.message(payload), canLeadTimeout()))
                .filter(reply -> !OlderPeers.isUnknown(reply.response()))
                .map(reply -> has(reply, CONNECTED | SOUND))
                .onErrorReturn(false);
    }

    /** Answers {@link MessageType#CAN_LEAD}, whose payload is not empty if the asker is to be left out. */
    public Mono<Bytes> answerCanLead(NodeId asker, Bytes payload) {
        return Flux.defer(() -> Flux.fromIterable(peers.voters()))
                .filter(peer -> payload.length() == 0 || !peer.id().equals(asker))
                .flatMap(peer -> supports(
                                peer, peer.id().equals(asker) ? CONNECTED : CONNECTED | SOUND, payload.length() == 0)
                        .filter(yes -> yes)
                        .map(yes -> peer.id()))
                .scan(
                        List.of(group.self()),
                        (found, id) ->
                                Stream.concat(found.stream(), Stream.of(id)).toList())
                .any(found -> new Quorum(views.get().membership()).isReached(found::contains))
                .map(this::answer)
                .subscribeOn(group.loop());
    }

    private Mono<Boolean> supports(PeerClient peer, int wanted, boolean trustsOlderRelease) {
        return peer.ask(MessageType.CALL_BACK.message(), timeouts(ANSWER_TIMEOUTS))
                .map(reply -> OlderPeers.isUnknown(reply.response()) ? trustsOlderRelease : has(reply, wanted));
    }

    private boolean has(PeerReply reply, int wanted) {
        return bits(reply).filter(bits -> (bits & wanted) == wanted).isPresent();
    }

    private Optional<Integer> bits(PeerReply reply) {
        return reply.response() instanceof Forwarded answer
                        && answer.outcome() == Forwarded.Outcome.DONE
                        && answer.payload().length() > 0
                        && views.get().recognises(reply.from())
                ? Optional.of((int) answer.payload().buffer().get())
                : Optional.empty();
    }

    private Bytes answer(boolean isConnected) {
        return Bytes.of(new byte[] {(byte) ((isConnected ? CONNECTED : 0) | (isSound.getAsBoolean() ? SOUND : 0))});
    }

    private Duration timeouts(int count) {
        return group.timing().electionTimeoutMax().multipliedBy(count);
    }
}
