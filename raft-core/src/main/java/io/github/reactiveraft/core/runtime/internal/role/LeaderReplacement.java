package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.HandoverAsked;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Makes a leader give way if a majority answers its heartbeats, and still it cannot serve them. Those followers refuse
 * their votes to everybody else (thesis §4.2.3), so no election would ever end that.
 *
 * <p>It gives way only to a voter that has a majority without it. Say that C is down, and B cannot call the leader A.
 * Then A stays, because B could never be elected, and A still serves the clients that reach it. A leader whose state
 * machine has stalled can still vote and store entries, so it counts towards that majority.
 */
final class LeaderReplacement {

    private static final Logger LOG = LoggerFactory.getLogger(RoleFlows.class);

    private final LeaderContext leadership;
    private final GroupContext group;
    private final PeerClients peers;
    private final ConnectionCheck connections;
    private final Candidacy candidacy;

    LeaderReplacement(LeaderContext leadership, PeerClients peers, ConnectionCheck connections, Candidacy candidacy) {
        this.leadership = leadership;
        this.group = leadership.group();
        this.peers = peers;
        this.connections = connections;
        this.candidacy = candidacy;
    }

    Flux<Event> events() {
        return Mono.delay(group.timing().electionTimeoutMin(), group.loop())
                .filter(due -> cannotServe())
                .flatMap(due -> successor())
                .filter(successor -> cannotServe())
                .repeat()
                .next()
                .flatMapMany(this::giveWay);
    }

    /** A majority that does not even answer is the business of the {@link QuorumCheck}. */
    private boolean cannotServe() {
        Quorum quorum = new Quorum(leadership.view().membership());
        return (group.isMachineStalled() || !quorum.isReached(this::takesPart))
                && quorum.isReached(leadership.quorumCheck()::isFresh);
    }

    private boolean takesPart(NodeId voter) {
        return voter.equals(group.self())
                || (leadership.quorumCheck().isFresh(voter)
                        && !group.oneWay().cannotBeCalledBy(voter)
                        && peers.client(voter).contact().facts().entriesRefusal() == null);
    }

    private Mono<NodeId> successor() {
        return Flux.fromIterable(peers.voters())
                .map(PeerClient::id)
                .filter(leadership.quorumCheck()::isFresh)
                .flatMap(voter -> connections
                        .canReplace(voter, group.isMachineStalled())
                        .filter(yes -> yes)
                        .map(yes -> voter))
                .next();
    }

    /** The successor may never get the whole log, as it cannot fetch a snapshot from here. Then the leader resigns. */
    private Flux<Event> giveWay(NodeId successor) {
        LOG.warn(
                "node={} gives way to {}, because {}",
                group.logName(),
                successor,
                group.isMachineStalled()
                        ? "its state machine has stalled"
                        : "too few voters can call it and store its entries: check the firewall and its address");
        candidacy.abstain();
        return Mono.delay(group.timing().electionTimeoutMin(), group.loop())
                .<Event>thenReturn(new QuorumLost(leadership.epoch()))
                .flux()
                .startWith(new HandoverAsked(successor));
    }
}
