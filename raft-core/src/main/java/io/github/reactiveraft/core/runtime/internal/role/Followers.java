package io.github.reactiveraft.core.runtime.internal.role;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The followers of this node while it leads: runs a {@link ReplicationPipeline} for each, and answers the other parts'
 * questions about them. A node that does not lead has none. On the loop only.
 */
public final class Followers {

    private final GroupContext group;
    private final PeerClients peers;
    private final Supplier<RaftView> views;
    private final Succession succession;
    private final SortedMap<NodeId, ReplicationPipeline> pipelines = new TreeMap<>();
    private final Sinks.Many<Sender> otherData = Sinks.many().multicast().directBestEffort();

    Followers(GroupContext group, PeerClients peers, Supplier<RaftView> views, Succession succession) {
        this.group = group;
        this.peers = peers;
        this.views = views;
        this.succession = succession;
    }

    /** The answers of all other members, including those that join during this leadership. */
    Flux<AppendAnswered> replicate(LeaderContext leadership) {
        return peers.arrivals(leadership.milestones())
                .flatMap(peer -> replicate(peer, leadership), Membership.MAX_MEMBERS);
    }

    private Flux<AppendAnswered> replicate(PeerClient peer, LeaderContext leadership) {
        return Flux.defer(() -> {
            ReplicationPipeline pipeline = new ReplicationPipeline(peer, leadership);
            pipelines.put(peer.id(), pipeline);
            return pipeline.answers()
                    .takeUntilOther(removal(peer.id(), leadership).or(replacement(peer.id(), leadership)))
                    .doFinally(end -> pipelines.remove(peer.id(), pipeline));
        });
    }

    /** Emits a little after the removal is committed, so that the peer learns of it. */
    private Mono<RaftView> removal(NodeId peer, LeaderContext leadership) {
        return leadership
                .milestones()
                .filter(view -> !view.membership().hasMember(peer)
                        && view.commitIndex() >= view.memberships().index())
                .next()
                .delayElement(group.timing().electionTimeoutMin(), group.loop());
    }

    /** Emits when the membership names another directory for the peer. */
    private static Mono<RaftView> replacement(NodeId peer, LeaderContext leadership) {
        long data = leadership.view().membership().dataOf(peer);
        return leadership
                .milestones()
                .filter(view ->
                        view.membership().hasMember(peer) && view.membership().dataOf(peer) != data)
                .next();
    }

    /** The index up to which a peer has this leader's log on disk. */
    public long matchIndex(NodeId peer) {
        ReplicationPipeline pipeline = pipelines.get(peer);
        return pipeline == null ? 0 : pipeline.progress().matchIndex();
    }

    /** The index up to which all followers have this leader's log; very high if there are none. */
    public long lowestMatch() {
        long lowest = Long.MAX_VALUE;
        for (ReplicationPipeline pipeline : pipelines.values()) {
            lowest = Math.min(lowest, pipeline.progress().matchIndex());
        }
        return lowest;
    }

    /** How long the latest heartbeats to a majority took; 0 if that is not known. */
    public long roundTripNanos(Membership membership) {
        long negated = new Quorum(membership).agreedIndex(node -> {
            ReplicationPipeline pipeline = pipelines.get(node);
            if (pipeline == null) {
                return 0;
            }
            // A silent member counts as slowest, because a heartbeat to it may fail at once, or was never sent.
            return pipeline.link().isAnswering() ? -pipeline.link().heartbeatNanos() : -Long.MAX_VALUE;
        });
        return negated == -Long.MAX_VALUE ? 0 : -negated;
    }

    /** The index behind which the log must stay for followers that catch up; very high if none does. */
    public long retainedIndex() {
        return pipelines.values().stream()
                .mapToLong(pipeline -> pipeline.retention().retainedIndex())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Whether a member has answered lately; this node always has. */
    public boolean isAnswering(NodeId node) {
        ReplicationPipeline pipeline = pipelines.get(node);
        return node.equals(group.self()) || (pipeline != null && pipeline.link().isAnswering());
    }

    /** Whether a member answers, and has everything that the log had a moment ago. */
    public boolean isReady(NodeId node) {
        ReplicationPipeline pipeline = pipelines.get(node);
        return isAnswering(node) && (pipeline == null || pipeline.retention().isCaughtUp());
    }

    /** The other voters that are ready to take over, the best first. */
    public List<NodeId> successors() {
        return successors(voter -> pipelines.containsKey(voter) && isReady(voter));
    }

    /** The successor of a leader that cannot wait: if none is ready, the voter that lacks the least; else null. */
    public @Nullable NodeId successorAtOnce() {
        return successors().stream()
                .findFirst()
                .or(() -> successors(voter -> true).stream().max(Comparator.comparingLong(this::matchIndex)))
                .orElse(null);
    }

    /** Those of the other voters that pass a test, the best successor first. Among equals, the longest log wins. */
    List<NodeId> successors(Predicate<NodeId> isAvailable) {
        Membership members = views.get().membership();
        return members.voters().stream()
                .filter(voter -> !voter.equals(group.self()) && isAvailable.test(voter))
                .sorted(succession.order(members).thenComparingLong(voter -> -matchIndex(voter)))
                .toList();
    }

    /** Senders that answer under the name of a member, but with other data: most likely it has lost its disk. */
    public Flux<Sender> otherData() {
        return otherData.asFlux();
    }

    void onOtherData(Sender from) {
        otherData.emitNext(from, FAIL_FAST);
    }

    /** No other follower counts as answering until it answers again. */
    public void onlyAnswering(List<NodeId> answering) {
        pipelines.forEach((peer, pipeline) -> {
            if (!answering.contains(peer)) {
                pipeline.link().forgetAnswers();
            }
        });
    }

    /** Sends a heartbeat to a follower, and then what it lacks. */
    public void probe(NodeId peer) {
        ReplicationPipeline pipeline = pipelines.get(peer);
        if (pipeline != null) {
            pipeline.probe();
        }
    }

    /**
     * Tells the followers of a commit. Their readers and watchers may wait for it, and should not wait for a heartbeat.
     *
     * @param urgentIndex the latest entry with a change of a topic, such as the release of a lock
     */
    public void announceCommit(long index, long urgentIndex) {
        pipelines.values().forEach(pipeline -> pipeline.announceCommit(index, urgentIndex));
    }
}
