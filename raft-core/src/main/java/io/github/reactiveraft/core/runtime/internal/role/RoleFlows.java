package io.github.reactiveraft.core.runtime.internal.role;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.log.DiskHealth;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/**
 * Runs the roles of Raft (§5.1) as streams of events for the core. Entering a role cancels everything that the one
 * before had started: timers, ballots, requests in flight.
 */
public final class RoleFlows {

    private final PeerClients peers;
    private final ConnectionCheck connections;
    private final DiskHealth disk;
    private final Succession succession;
    private final Supplier<RaftView> views;
    private final ElectionTimer electionTimer;
    private final VoteRound voteRound;
    private final Candidacy candidacy;
    private final Followers followers;
    private final Handovers handovers;
    private final Function<RaftView, LeaderContext> leaderships;
    /** Cannot grow, because {@code switchMap} takes each view at once. */
    private final Sinks.Many<RaftView> roleChanges = Sinks.many().unicast().onBackpressureBuffer();

    /** Whether this node's latest election has begun because the leader handed over to it. */
    private boolean wasAsked;

    /**
     * The core's state.
     *
     * @param changes emits the current view, then each changed one
     * @param milestones likewise, but not for ordinary commands and reads
     */
    public record Views(Supplier<RaftView> latest, Flux<RaftView> changes, Flux<RaftView> milestones) {}

    /** Builds the roles, where {@code isAdmitted} says whether the node's identity lets it start an election. */
    public RoleFlows(
            GroupContext group,
            PeerClients peers,
            ConnectionCheck connections,
            Views core,
            LogCache log,
            SnapshotCatalog snapshots,
            DiskHealth disk,
            Succession succession,
            Predicate<RaftView> isAdmitted) {
        this.peers = peers;
        this.connections = connections;
        this.disk = disk;
        this.succession = succession;
        this.views = core.latest();
        this.electionTimer = new ElectionTimer(group, views);
        this.voteRound = new VoteRound(group, peers::voters);
        this.candidacy = new Candidacy(group, views, disk, isAdmitted);
        this.followers = new Followers(group, peers, views, succession);
        this.handovers = new Handovers(group, peers, succession.newCooldown());
        this.leaderships = view -> new LeaderContext(
                group,
                view.epoch(),
                views,
                core.changes(),
                core.milestones(),
                log,
                snapshots,
                new QuorumCheck(group, views),
                followers::onOtherData);
    }

    /** What the roles, one after the other, report to the core. */
    public Flux<Event> events() {
        return roleChanges.asFlux().switchMap(this::role);
    }

    private Flux<Event> role(RaftView view) {
        return switch (view.role()) {
            case FOLLOWER -> follower(view);
            case PRE_CANDIDATE, CANDIDATE -> candidate(view);
            case LEADER -> leader(view);
        };
    }

    /** A follower waits for its election timer. */
    private Flux<Event> follower(RaftView view) {
        return candidacy.check(electionTimer.follower(view.epoch()), view.role());
    }

    /** A candidate collects votes, while its timer runs. */
    private Flux<Event> candidate(RaftView view) {
        return Flux.merge(
                voteRound.collect(view).takeUntilOther(candidacy.betterCandidates(view)),
                candidacy.check(
                        electionTimer
                                .ballot(view.epoch(), view.role() == Role.PRE_CANDIDATE)
                                .repeat(),
                        view.role()));
    }

    /** A leader replicates, changes the membership or hands over, and checks that it still has a quorum and a disk. */
    private Flux<Event> leader(RaftView view) {
        LeaderContext leadership = leaderships.apply(view);
        GroupContext group = leadership.group();
        LeaderSpeed speed =
                new LeaderSpeed(group, succession, wasAsked || group.host().isShared());
        handovers.onLeading(view, speed.callers(view.membership()));
        Flux<Event> proposals = Flux.merge(
                new MembershipChange(leadership, followers).steps(),
                new PreferredLeaders(leadership, followers::isReady, succession, connections).handovers(),
                new LeaderReplacement(leadership, speed, peers, this).events());
        return Flux.merge(
                followers.replicate(leadership),
                handovers.watch(view, proposals),
                leadership.quorumCheck().watch(view),
                disk.watch(view));
    }

    /** Switches to the role of this view; on the loop only. */
    public void enter(RaftView view) {
        if (view.role() == Role.FOLLOWER) {
            candidacy.onFollowing(view.epoch());
            wasAsked = false;
        } else if (view.role() == Role.LEADER) {
            electionTimer.onLeading(view.term());
            handovers.formerLeader().takeLost().ifPresent(succession.probations()::onLost);
        } else if (view.isHandover()) {
            handovers.formerLeader().onResigning();
            wasAsked = true;
        }
        roleChanges.emitNext(view, FAIL_FAST);
    }

    /** A leader was heard, or a vote was given. */
    public void onContact() {
        electionTimer.contact();
        RaftView view = views.get();
        if (view.leader() != null) {
            handovers.formerLeader().onHeard(view.leader(), view.term());
        }
    }

    /** A vote of this node is on disk, and has left. */
    public void onVoteSent() {
        candidacy.onVoteSent();
        electionTimer.onVoteSent();
    }

    /** This node has answered the pre-vote of another member that misses the leader. */
    public void onPreVoted(PreVote request, boolean isGranted) {
        if (isGranted) {
            candidacy.onGrantedPreVote(request);
        } else {
            electionTimer.onRefusedPreVote();
        }
    }

    public ElectionTimer electionTimer() {
        return electionTimer;
    }

    public Candidacy candidacy() {
        return candidacy;
    }

    public Followers followers() {
        return followers;
    }

    public Handovers handovers() {
        return handovers;
    }

    public ConnectionCheck connections() {
        return connections;
    }
}
