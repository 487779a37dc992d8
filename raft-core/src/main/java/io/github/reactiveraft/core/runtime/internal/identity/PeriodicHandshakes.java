package io.github.reactiveraft.core.runtime.internal.identity;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Exchanges handshakes unasked: with every member that lacks news, and with all members and seeds while there is no
 * leader. So an empty node hears of a cluster before it would bootstrap one, and a node that was away learns of its
 * removal. On the loop only.
 */
final class PeriodicHandshakes {

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicHandshakes.class);

    /** In election timeouts: how often the leader is asked for the log's time. */
    private static final int TIME_PERIOD = 10;

    private final GroupContext group;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final SortedSet<NodeId> underWay = new TreeSet<>();
    private final Sinks.Many<PeerClient> wanted = Sinks.many().multicast().directBestEffort();

    private final BooleanSupplier watchesRivals;
    private final Sinks.Many<NodeId> answered = Sinks.many().multicast().directBestEffort();
    private boolean hasAskedAll;

    /** @param watchesRivals whether to ask all members and seeds although there is a leader */
    PeriodicHandshakes(GroupContext group, RaftLoop loop, PeerClients peers, BooleanSupplier watchesRivals) {
        this.watchesRivals = watchesRivals;
        this.group = group;
        this.loop = loop;
        this.peers = peers;
    }

    /** Runs as long as the node. */
    Mono<Void> run() {
        Flux<PeerClient> ticks = Flux.interval(group.timing().electionTimeoutMax(), group.loop())
                .onBackpressureDrop()
                .doOnNext(tick -> peers.prune())
                .concatMapIterable(
                        tick -> loop.view().leader() == null || watchesRivals.getAsBoolean() ? everybody() : due());
        Flux<PeerClient> changes = loop.milestones()
                .distinctUntilChanged(view ->
                        List.of(view.memberships().index(), view.binding().stage(), Optional.ofNullable(view.leader())))
                .skip(1)
                .concatMapIterable(view -> due());
        Mono<Void> first = Flux.defer(() -> Flux.fromIterable(everybody()))
                .flatMap(this::exchange, Integer.MAX_VALUE)
                .then(Mono.fromRunnable(() -> hasAskedAll = true));
        return Flux.merge(ticks, changes, wanted.asFlux())
                .flatMap(this::exchange, Integer.MAX_VALUE)
                .then()
                .and(first)
                .and(timeOfLeader());
    }

    /**
     * Entries tell the log's time only while they are new, so a member that was away has to ask. An exchange that is
     * under way may be one that got lost meanwhile.
     */
    private Flux<PeerReply> timeOfLeader() {
        Duration period = group.timing().electionTimeoutMax().multipliedBy(TIME_PERIOD);
        return loop.milestones()
                .map(view -> Optional.ofNullable(view.binding().isBound() ? view.leader() : null))
                .distinctUntilChanged()
                .switchMap(leader -> Mono.justOrEmpty(leader.filter(node -> !node.equals(group.self())))
                        .flatMapMany(node -> Flux.interval(Duration.ZERO, period, group.loop())
                                .onBackpressureDrop()
                                .mapNotNull(tick -> peers.known(node))
                                .filter(peer -> !peer.isHandshakeDue())
                                .concatMap(this::handshake)));
    }

    private List<PeerClient> everybody() {
        return loop.view().binding().needsHandshakes() ? peers.membersAndSeeds() : List.of();
    }

    private List<PeerClient> due() {
        return peers.members().stream().filter(PeerClient::isHandshakeDue).toList();
    }

    /** A node has sent a request without a handshake. It may run a release that never sends one. */
    void missing(NodeId node) {
        PeerClient peer = peers.known(node);
        if (peer != null) {
            wanted.emitNext(peer, FAIL_FAST);
        }
    }

    /**
     * Whether every member and seed has told its cluster since the start, or has had its time to. One that started
     * later has missed this node's handshake, but sends its own.
     */
    boolean hasAskedAll() {
        Set<NodeId> heard = loop.view().binding().handshakes().latest().stream()
                .filter(received -> !received.handshake().equals(Handshake.UNSUPPORTED))
                .map(received -> received.from().node())
                .collect(Collectors.toCollection(TreeSet::new));
        return hasAskedAll || everybody().stream().map(PeerClient::id).allMatch(heard::contains);
    }

    /** Each node that has answered a handshake. */
    Flux<NodeId> answered() {
        return answered.asFlux();
    }

    private Mono<PeerReply> exchange(PeerClient peer) {
        if (!underWay.add(peer.id())) {
            return Mono.empty();
        }
        return handshake(peer).doOnTerminate(() -> underWay.remove(peer.id()));
    }

    private Mono<PeerReply> handshake(PeerClient peer) {
        return peer.handshake(group.timing().electionTimeoutMax())
                .doOnNext(reply -> answered.emitNext(peer.id(), FAIL_FAST))
                .doOnError(failure -> LOG.debug("No handshake from {}: {}", peer.id(), failure.toString()))
                .onErrorComplete();
    }
}
