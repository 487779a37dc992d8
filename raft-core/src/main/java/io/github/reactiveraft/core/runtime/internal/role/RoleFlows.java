package io.github.reactiveraft.core.runtime.internal.role;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.api.model.RaftResponse.Standing;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Effect.HandOver;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.HandoverLapsed;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.DiskHealth;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Runs the current role as a stream: a follower's election timer; a candidate's vote round beside its timer; a leader's
 * pipelines, one for each peer, beside the checks of quorum and disk. Entering a role cancels everything that the one
 * before had started: timers, ballots, requests in flight.
 */
public final class RoleFlows {

    private static final Logger LOG = LoggerFactory.getLogger(RoleFlows.class);

    private static final int YIELDED_TIMEOUTS = 2;

    private final GroupContext group;
    private final PeerClients peers;
    private final Supplier<RaftView> views;
    private final Flux<RaftView> changes;
    private final Flux<RaftView> milestones;
    private final LogCache log;
    private final SnapshotCatalog snapshots;
    private final DiskHealth disk;
    private final ElectionTimer electionTimer;
    private final VoteRound voteRound;
    private final Sinks.Many<RaftView> entries = Sinks.many().unicast().onBackpressureBuffer();
    private final Sinks.Many<HandOver> handovers = Sinks.many().multicast().directBestEffort();
    private final Sinks.Many<NodeId> betterCandidates = Sinks.many().multicast().directBestEffort();
    private final Sinks.Many<Sender> otherData = Sinks.many().multicast().directBestEffort();
    /** Those of the present leadership. */
    private final SortedMap<NodeId, ReplicationPipeline> pipelines = new TreeMap<>();

    private long announced;
    private int yieldedCount;

    /** The epoch in which this node was a follower last. */
    private long followedIn;

    public RoleFlows(
            GroupContext group,
            PeerClients peers,
            Supplier<RaftView> views,
            Flux<RaftView> changes,
            Flux<RaftView> milestones,
            LogCache log,
            SnapshotCatalog snapshots,
            DiskHealth disk) {
        this.disk = disk;
        this.group = group;
        this.peers = peers;
        this.views = views;
        this.changes = changes;
        this.milestones = milestones;
        this.log = log;
        this.snapshots = snapshots;
        this.voteRound = new VoteRound(group, peers::voters);
        this.electionTimer = new ElectionTimer(group, views);
    }

    /** What the roles, one after the other, report to the core. */
    public Flux<Event> events() {
        return entries.asFlux().switchMap(this::flow);
    }

    /** Switches to the role of this view; on the loop only. */
    public void enter(RaftView view) {
        if (view.role() == Role.FOLLOWER) {
            electionTimer.restart();
            followedIn = view.epoch();
            yieldedCount = 0;
        }
        entries.emitNext(view, FAIL_FAST);
    }

    /** To be restarted when a leader was heard or a vote was given; on the loop only. */
    public ElectionTimer electionTimer() {
        return electionTimer;
    }

    /**
     * A connection over which a member sent requests has ended. A leader that dies loses its connections long before
     * anybody misses its heartbeats. On the loop only.
     */
    public void disconnected(Sender from) {
        RaftView view = views.get();
        if (from.node().equals(view.leader())
                && view.hasMet(from)
                && view.membership().hasVoter(group.self())) {
            electionTimer.expireEarly(AdaptiveElectionTimeout.turnAfter(from.node(), view));
        }
    }

    /**
     * Another member has missed the leader, too. If it got no pre-vote here, it may be unable to win, so this node does
     * not wait for its own turn. If both start an election at once, they would split the vote, so one gives way. On the
     * loop only.
     */
    public void preVoted(PreVote request, boolean isGranted) {
        int byLog = request.lastEntry().compareTo(views.get().log().lastEntry());
        if (!isGranted) {
            electionTimer.refusedPreVote();
        } else if (byLog > 0 || request.candidate().compareTo(group.self()) < 0) {
            betterCandidates.emitNext(request.candidate(), FAIL_FAST);
        }
    }

    /** Asks a member to take over; on the loop only. */
    public void handOver(HandOver effect) {
        handovers.emitNext(effect, FAIL_FAST);
    }

    /** The index behind which the log must stay for peers that catch up, or a very high one; on the loop only. */
    public long lowestOffer() {
        return pipelines.values().stream()
                .mapToLong(ReplicationPipeline::offeredIndex)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Senders that answer this node, which leads, under the name of a member, but with other data: most likely the
     * member has lost its disk.
     */
    public Flux<Sender> otherData() {
        return otherData.asFlux();
    }

    /** The index up to which a peer has the log of this node, which leads, on disk; on the loop only. */
    public long matchIndex(NodeId peer) {
        ReplicationPipeline pipeline = pipelines.get(peer);
        return pipeline == null ? 0 : pipeline.matchIndex();
    }

    /** Whether a peer has answered this node, which leads, lately; on the loop only. */
    public boolean isAnswering(NodeId peer) {
        ReplicationPipeline pipeline = pipelines.get(peer);
        return peer.equals(group.self()) || (pipeline != null && pipeline.isAnswering());
    }

    private Flux<Event> flow(RaftView view) {
        pipelines.clear();
        return switch (view.role()) {
            case FOLLOWER ->
                electionTimer.follower(view.epoch()).map(this::checkDisk).map(this::checkMachine);
            case PRE_CANDIDATE, CANDIDATE ->
                Flux.merge(
                        votes(view), electionTimer.ballot(view.epoch()).repeat().map(this::checkDisk));
            case LEADER -> leader(view);
        };
    }

    /** Only the first pre-vote gives way: the better candidate may be one that asks, but never hears an answer. */
    private Mono<? extends Event> votes(RaftView view) {
        boolean isFirst = view.role() == Role.PRE_CANDIDATE && view.epoch() == followedIn + 1;
        return voteRound.collect(view).takeUntilOther(isFirst ? betterCandidates.asFlux() : Flux.never());
    }

    /**
     * While its disk is full or has stalled, a node does not start an election: that would only cost a term, and end in
     * a leader that has to resign. Its timers go on.
     */
    private Event checkDisk(Event event) {
        return event instanceof ElectionTimeout timeout && !disk.isMoving()
                ? new ElectionTimeout(timeout.epoch(), false)
                : event;
    }

    /**
     * A node whose state machine is behind lets the others go first, but not for ever: it may be the only one to win.
     */
    private Event checkMachine(Event event) {
        if (!(event instanceof ElectionTimeout timeout)) {
            return event;
        }
        yieldedCount = group.isMachineBehind() && yieldedCount < YIELDED_TIMEOUTS ? yieldedCount + 1 : 0;
        return yieldedCount > 0 ? new ElectionTimeout(timeout.epoch(), false) : event;
    }

    /** If the successor refuses or does not answer, the leader goes on. */
    private Mono<Event> askToStartElection(HandOver handover, long epoch) {
        return peers.client(handover.successor())
                .ask(handover.request(), group.timing().electionTimeoutMax())
                .map(reply -> reply.response() instanceof Standing answer && answer.isStanding())
                .defaultIfEmpty(false)
                .filter(isStanding -> !isStanding)
                .doOnNext(refused -> LOG.info("{} does not take over", handover.successor()))
                .map(refused -> new HandoverLapsed(epoch));
    }

    /** Ends each handover after an election timeout: a successor that never gets the whole log is never asked. */
    private Flux<Event> lapses(Flux<Event> events, long epoch) {
        return events.ofType(Event.HandoverAsked.class)
                .onBackpressureDrop()
                .concatMap(
                        asked -> Mono.delay(group.timing().electionTimeoutMax(), group.loop())
                                .takeUntilOther(events.ofType(HandoverLapsed.class)),
                        0)
                .map(waited -> new HandoverLapsed(epoch));
    }

    private Flux<Event> leader(RaftView view) {
        QuorumCheck quorumCheck = new QuorumCheck(group, views);
        LeaderContext leadership = new LeaderContext(
                view.epoch(),
                views,
                changes,
                milestones,
                log,
                snapshots,
                quorumCheck,
                from -> otherData.emitNext(from, FAIL_FAST));
        MembershipChange change = new MembershipChange(group, leadership, this::isReady);
        return peers.arrivals(milestones)
                .flatMap(peer -> replicate(peer, leadership), Membership.MAX_MEMBERS)
                .mergeWith(change.steps()
                        .mergeWith(new PreferredLeaders(group, leadership, this::isReady).handovers())
                        .mergeWith(handovers.asFlux().flatMap(handover -> askToStartElection(handover, view.epoch())))
                        .publish(events -> events.mergeWith(lapses(events, view.epoch()))))
                .mergeWith(quorumCheck.watch(view))
                .mergeWith(disk.watch(view));
    }

    /** Goes on for as long as the peer is a member, and a little longer, so that it learns of its own removal. */
    private Flux<Event> replicate(PeerClient peer, LeaderContext leadership) {
        return Flux.defer(() -> {
            ReplicationPipeline pipeline = new ReplicationPipeline(group, peer, leadership);
            pipelines.put(peer.id(), pipeline);
            long data = leadership.view().membership().dataOf(peer.id());
            Mono<RaftView> removed = milestones
                    .filter(view -> !view.membership().hasMember(peer.id())
                            && view.commitIndex() >= view.memberships().index())
                    .next()
                    .delayElement(group.timing().electionTimeoutMin(), group.loop());
            Mono<RaftView> replaced = milestones
                    .filter(view -> view.membership().hasMember(peer.id())
                            && view.membership().dataOf(peer.id()) != data)
                    .next();
            return pipeline.answers()
                    .takeUntilOther(Mono.firstWithSignal(removed, replaced))
                    .doFinally(end -> pipelines.remove(peer.id(), pipeline));
        });
    }

    /** Whether a member answers, and has everything that the log had when it was asked last. */
    public boolean isReady(NodeId node) {
        ReplicationPipeline pipeline = pipelines.get(node);
        return node.equals(group.self()) || (pipeline != null && pipeline.isAnswering() && pipeline.isCaughtUp());
    }

    /** No other peer counts as answering until it answers again; on the loop only. */
    public void onlyAnswering(List<NodeId> answering) {
        pipelines.forEach((peer, pipeline) -> {
            if (!answering.contains(peer)) {
                pipeline.forgetAnswers();
            }
        });
    }

    /** Sends a heartbeat to a peer, and then what it lacks, if this node leads; on the loop only. */
    public void probe(NodeId peer) {
        ReplicationPipeline pipeline = pipelines.get(peer);
        if (pipeline != null) {
            pipeline.probe();
        }
    }

    /** Watchers on other members may wait for this committed entry: they should not have to wait for a heartbeat. */
    public void announceCommit(long index) {
        if (index > announced) {
            announced = index;
            pipelines.values().forEach(pipeline -> pipeline.announceCommit(index));
        }
    }

    /** Up to where all peers have this leader's log; a very high index if this node does not lead. */
    public long lowestMatch() {
        long lowest = Long.MAX_VALUE;
        for (ReplicationPipeline pipeline : pipelines.values()) {
            lowest = Math.min(lowest, pipeline.matchIndex());
        }
        return lowest;
    }
}
