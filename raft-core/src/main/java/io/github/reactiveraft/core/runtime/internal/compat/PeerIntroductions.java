package io.github.reactiveraft.core.runtime.internal.compat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.PeerIntroduced;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRetry;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Makes this node known to every other member after each start, and gets to know them; otherwise it would hear of some
 * only when they start an election. Only members that knew a node before can tell that it has lost its disk, or has
 * come back with an older copy. If this node has, it learns so before it does any harm.
 */
public final class PeerIntroductions {

    /** Between two introductions, while there is no leader. */
    private static final int LEADERLESS_TIMEOUTS = 10;

    private final GroupContext group;
    private final Flux<PeerClient> peers;
    private final Function<PeerClient, Flux<Event>> introduction;
    private final Supplier<RaftView> views;

    /**
     * @param peers the other members, and other nodes that can be asked, which may have been bootstrapped differently
     */
    public PeerIntroductions(
            GroupContext group,
            Flux<PeerClient> peers,
            Function<PeerClient, Flux<Event>> introduction,
            Supplier<RaftView> views) {
        this.group = group;
        this.peers = peers;
        this.introduction = introduction;
        this.views = views;
    }

    /**
     * Asks every peer until it has answered once, and introduces this node to it.
     *
     * @param gone signals when a peer is of no interest any more
     */
    public Flux<Event> met(Function<NodeId, Mono<?>> gone) {
        return peers.flatMap(
                peer -> meet(peer).mergeWith(introductions(peer)).takeUntilOther(gone.apply(peer.id())),
                Membership.MAX_MEMBERS);
    }

    /** Without a leader, also later: the peer may have started anew, or know more by now. */
    private Flux<Event> introductions(PeerClient peer) {
        Duration interval = group.timing().electionTimeoutMax().multipliedBy(LEADERLESS_TIMEOUTS);
        return Flux.interval(interval, group.loop())
                .onBackpressureDrop()
                .filter(time -> views.get().leader() == null)
                .startWith(0L)
                .concatMap(time -> introduction.apply(peer), 1);
    }

    /** Only a status proves a running member of this cluster: a refusal may come from any node. */
    private Mono<Event> meet(PeerClient peer) {
        Mono<Event> met = peer.ask(new GetStatus(), group.timing().electionTimeoutMax())
                .filter(reply -> reply.response() instanceof Status)
                .map(reply -> new PeerIntroduced(reply.from()));
        return PeerRetry.askUntilAnswered(group, met);
    }
}
