package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.HandoverAsked;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Makes a leader give way if a majority answers its heartbeats, and still it cannot serve them. Those followers refuse
 * their votes to everybody else (thesis §4.2.3), so no election would ever end that. It also gives way if another
 * member would commit twice as fast, unless the group has handed over for speed lately (ADR 0068).
 *
 * <p>It gives way only to a voter that has a majority without it. Say that C is down, and B cannot call the leader A.
 * Then A stays, because B could never be elected, and A still serves the clients that reach it. A leader whose state
 * machine has stalled can still vote and store entries, so it counts towards that majority.
 */
record LeaderReplacement(LeaderContext leadership, LeaderSpeed speed, PeerClients peers, RoleFlows roles) {

    private static final Logger LOG = LoggerFactory.getLogger(RoleFlows.class);

    /** The checks come at least twice in each round of the comparison of speeds. */
    private static final Duration LONGEST_INTERVAL = Duration.ofMillis(500);

    Flux<Event> events() {
        GroupContext group = leadership.group();
        Flux<Long> checks = Mono.delay(
                        Collections.min(List.of(group.timing().electionTimeoutMin(), LONGEST_INTERVAL)), group.loop())
                .repeat();
        return checks.doOnNext(due -> speed.update(leadership.view()))
                .filter(due -> cannotServe() || speed.verdict().isSlow())
                .onBackpressureDrop()
                .concatMap(due -> successor(), 0)
                .next()
                .flatMapMany(this::giveWay);
    }

    private boolean isWanted(NodeId voter) {
        return cannotServe()
                ? leadership.quorumCheck().isFresh(voter)
                : speed.verdict().faster().containsKey(voter)
                        && takesPart(voter)
                        && keepsUp(voter)
                        && !roles.handovers().isCoolingDown();
    }

    /**
     * A voter that is far behind would lose the election to one that may be slower than this leader. If this leader's
     * own links hold all followers back, the voter must be as far as their majority.
     */
    private boolean keepsUp(NodeId voter) {
        Followers followers = roles.followers();
        return followers.isReady(voter)
                || followers.matchIndex(voter) >= leadership.view().commitIndex();
    }

    /** A majority that does not even answer is the business of the {@link QuorumCheck}. */
    private boolean cannotServe() {
        Quorum quorum = new Quorum(leadership.view().membership());
        return (leadership.group().isMachineStalled() || !quorum.isReached(this::takesPart))
                && quorum.isReached(leadership.quorumCheck()::isFresh);
    }

    private boolean takesPart(NodeId voter) {
        return voter.equals(leadership.group().self())
                || (leadership.quorumCheck().isFresh(voter)
                        && !leadership.group().oneWay().cannotBeCalledBy(voter)
                        && peers.client(voter).contact().facts().entriesRefusal() == null);
    }

    /** Asks all wanted voters at once whether they can lead, and emits the best one that can. */
    private Mono<NodeId> successor() {
        return Flux.fromIterable(roles.followers().successors(this::isWanted))
                .flatMapSequential(voter -> canReplace(voter).filter(can -> can).map(can -> voter))
                .filter(this::isWanted)
                .next();
    }

    /**
     * Asks a voter whether it can lead. If no answer would come in time, it is enough that the table of speeds calls
     * the voter faster, because the table shows that the others reach each other.
     */
    private Mono<Boolean> canReplace(NodeId voter) {
        ConnectionCheck connections = roles.connections();
        return speed.verdict().faster().containsKey(voter) && speed.isTooSlowToAsk(voter, connections.canLeadTimeout())
                ? Mono.just(true)
                : connections.canReplace(voter, leadership.group().isMachineStalled());
    }

    /**
     * Hands over, and resigns if that takes too long. The successor may never get the whole log, because it cannot
     * fetch a snapshot from here, or because the link is too slow.
     */
    private Flux<Event> giveWay(NodeId successor) {
        GroupContext group = leadership.group();
        boolean isForSpeed = !cannotServe();
        LOG.warn("node={} gives way to {}, because {}", group.logName(), successor, reason(successor, isForSpeed));
        roles.candidacy().onGivingWay();
        RaftTiming timing = group.timing();
        return Flux.merge(
                isForSpeed ? roles.handovers().beginCooldown() : Mono.empty(),
                Mono.just(new HandoverAsked(successor)),
                Mono.delay(isForSpeed ? timing.electionTimeoutMax() : timing.electionTimeoutMin(), group.loop())
                        .thenReturn(new QuorumLost(leadership.epoch())));
    }

    private String reason(NodeId successor, boolean isForSpeed) {
        if (isForSpeed) {
            HandoverRule.Verdict verdict = speed.verdict();
            return "a commit takes about " + Duration.ofNanos(verdict.own()).toMillis() + " ms, and would then take "
                    + Duration.ofNanos(verdict.faster().getOrDefault(successor, 0L))
                            .toMillis() + " ms";
        }
        return leadership.group().isMachineStalled()
                ? "its state machine has stalled"
                : "too few voters can call it and store its entries: check the firewall and its address";
    }
}
