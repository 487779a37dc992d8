package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.HandoverAsked;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.Slowness;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Makes a leader give way if a majority answers its heartbeats, and still it cannot serve them. Those followers refuse
 * their votes to everybody else (thesis §4.2.3), so no election would ever end that. It also gives way if it is much
 * slower than a majority of them, because every command waits for its disk and its links (ADR 0068).
 *
 * <p>It gives way only to a voter that has a majority without it. Say that C is down, and B cannot call the leader A.
 * Then A stays, because B could never be elected, and A still serves the clients that reach it. A leader whose state
 * machine has stalled can still vote and store entries, so it counts towards that majority.
 */
final class LeaderReplacement {

    private static final Logger LOG = LoggerFactory.getLogger(RoleFlows.class);

    /** A leader whose slow link is tolerated gives way only for another reason that lasts so long. */
    private static final Duration EXCUSE = Duration.ofSeconds(4);

    private final LeaderContext leadership;
    private final GroupContext group;
    private final PeerClients peers;
    private final ConnectionCheck connections;
    private final Candidacy candidacy;

    // An entry that is not committed yet, and since when that is known.
    private long awaitedIndex;
    private long awaitedSince;
    /** How long the entry that was awaited before has taken. */
    private long formerWait;

    private long excusedUntil;

    LeaderReplacement(LeaderContext leadership, PeerClients peers, ConnectionCheck connections, Candidacy candidacy) {
        this.leadership = leadership;
        this.group = leadership.group();
        this.peers = peers;
        this.connections = connections;
        this.candidacy = candidacy;
        this.excusedUntil = group.time().nanos();
    }

    Flux<Event> events() {
        return Mono.delay(group.timing().electionTimeoutMin(), group.loop())
                .doOnNext(due -> noteCommits())
                .doOnNext(due -> noteExcuse())
                .filter(due -> cannotServe() || slowness().isPresent())
                .flatMap(due -> successor())
                .filter(successor -> cannotServe() || slowness().isPresent())
                .repeat()
                .next()
                .flatMapMany(this::giveWay);
    }

    /** Empty unless this leader is slow, and a majority without it would be much faster. */
    private Optional<Slowness> slowness() {
        Membership members = leadership.view().membership();
        return group.probations()
                .slownessAsLeader(group.self())
                .filter(own -> own.isConfirmed()
                        && own.isOngoing()
                        && !own.evidence().isFromLoad()
                        && group.time().nanos() - excusedUntil >= 0
                        && !isIntended(own, members)
                        && !isAheadWithItsDisk(own))
                .filter(own -> new Quorum(members).isReached(voter -> isMuchFaster(voter, own)));
    }

    /**
     * A leader may be far from the others on purpose: an operator has chosen it, or the hosts balance their leaders.
     */
    private boolean isIntended(Slowness own, Membership members) {
        return (own.isOfNetwork() && members.isPreferred(group.self()) && !hasBacklog(own))
                || (own.kind() == Slowness.Kind.DISTANCE
                        && (candidacy.wasAsked() || group.host().isShared()));
    }

    /**
     * An overloaded leader writes more than its followers get, which makes its disk look slow. But the commands wait
     * for the followers then, and none of those has the log to take over.
     */
    private boolean isAheadWithItsDisk(Slowness own) {
        RaftView view = leadership.view();
        return own.kind() == Slowness.Kind.DISK && view.durableIndex() > view.commitIndex();
    }

    /** Its slowness is confirmed already, so a single late write on any member would otherwise depose it. */
    private void noteExcuse() {
        group.probations()
                .slownessAsLeader(group.self())
                .filter(own ->
                        own.isConfirmed() && isIntended(own, leadership.view().membership()))
                .ifPresent(own -> excusedUntil = group.time().nanos() + EXCUSE.toNanos());
    }

    private void noteCommits() {
        if (leadership.view().commitIndex() >= awaitedIndex) {
            formerWait = awaitedIndex == 0 ? 0 : group.time().nanos() - awaitedSince;
            awaitedIndex = leadership.view().log().lastIndex();
            awaitedSince = group.time().nanos();
        }
    }

    /** Whether a link that has become slow is too narrow for the load: a delay alone costs a round trip or two. */
    private boolean hasBacklog(Slowness own) {
        Duration enough =
                own.own().multipliedBy(Slowness.RATIO).plus(group.timing().electionTimeoutMax());
        return own.isFault() && Math.max(formerWait, group.time().nanos() - awaitedSince) > enough.toNanos();
    }

    private boolean isMuchFaster(NodeId voter, Slowness own) {
        return !voter.equals(group.self())
                && takesPart(voter)
                && group.probations()
                        .slownessAsLeader(voter)
                        .filter(other ->
                                other.own().multipliedBy(Slowness.RATIO).compareTo(own.own()) > 0)
                        .isEmpty();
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

    /** Those of the best rank are asked first, and of them the first that answers is chosen. */
    private Mono<NodeId> successor() {
        SortedMap<Integer, List<NodeId>> byRank = peers.voters().stream()
                .map(PeerClient::id)
                .filter(leadership.quorumCheck()::isFresh)
                .collect(Collectors.groupingBy(group.probations()::rank, TreeMap::new, Collectors.toList()));
        return Flux.fromIterable(byRank.values())
                .concatMap(
                        voters -> Flux.fromIterable(voters)
                                .flatMap(voter ->
                                        canReplace(voter).filter(yes -> yes).map(yes -> voter)),
                        0)
                .next();
    }

    /**
     * If the leader's own link is so slow that no answer would come in time, the comparison of the speeds has to do. It
     * has shown that the others reach each other quickly.
     */
    private Mono<Boolean> canReplace(NodeId voter) {
        boolean isTooSlowToAsk = slowness()
                .filter(own -> own.isOfNetwork() && own.own().compareTo(connections.canLeadTimeout()) > 0)
                .isPresent();
        return isTooSlowToAsk ? Mono.just(true) : connections.canReplace(voter, group.isMachineStalled());
    }

    /**
     * The successor may never get the whole log, as it cannot fetch a snapshot from here, or the link is too slow. Then
     * the leader resigns.
     */
    private Flux<Event> giveWay(NodeId successor) {
        Optional<Slowness> slow = slowness();
        String obstacle = group.isMachineStalled()
                ? "its state machine has stalled"
                : "too few voters can call it and store its entries: check the firewall and its address";
        LOG.warn(
                "node={} gives way to {}, because {}",
                group.logName(),
                successor,
                slow.map(own -> "it " + own.predicate()).orElse(obstacle));
        candidacy.abstain();
        RaftTiming timing = group.timing();
        return Mono.delay(slow.isPresent() ? timing.electionTimeoutMax() : timing.electionTimeoutMin(), group.loop())
                .<Event>thenReturn(new QuorumLost(leadership.epoch()))
                .flux()
                .startWith(new HandoverAsked(successor));
    }
}
