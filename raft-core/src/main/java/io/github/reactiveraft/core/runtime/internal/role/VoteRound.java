package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.PreVoteReply;
import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.core.protocol.Ballot;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.protocol.VoteTally;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRetry;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Collects votes as a stream: asks every peer at once, and again if it does not answer. Closes when the result is
 * clear, when a peer is in a later term, or when all have answered. Requests without an answer end with the role.
 */
final class VoteRound {

    private static final Logger LOG = LoggerFactory.getLogger(VoteRound.class);

    private final Supplier<? extends List<? extends RaftPeer>> voters;
    private final GroupContext group;
    /** What peers answered instead of a vote, to log it once and not in every round. */
    private final SortedMap<NodeId, RaftResponse> refusals = new ConcurrentSkipListMap<>();

    /** @param voters supplies the other members that vote at present */
    VoteRound(GroupContext group, Supplier<? extends List<? extends RaftPeer>> voters) {
        this.voters = voters;
        this.group = group;
    }

    // snippet: votes
    /** One round of a pre-candidate or candidate. The event holds the answers as they came. */
    Mono<BallotClosed> collect(RaftView view) {
        RaftRequest request = request(view);
        Count nothing = new Count(VoteTally.of(new Quorum(view.membership()), view.self()), List.of(), false);
        return Flux.fromIterable(voters.get())
                .flatMap(peer -> ballot(peer, request), Membership.MAX_MEMBERS)
                .scan(nothing, (count, ballot) -> count.with(ballot, view))
                .takeUntil(Count::isClosed)
                .last(nothing)
                .map(count -> new BallotClosed(view.epoch(), count.ballots()));
    }
    // end

    private static RaftRequest request(RaftView view) {
        EntryId last = view.log().lastEntry();
        return view.role() == Role.CANDIDATE
                ? new RaftRequest.RequestVote(view.term(), view.self(), last, view.isHandover())
                : new RaftRequest.PreVote(view.term() + 1, view.self(), last);
    }

    private Mono<Ballot> ballot(RaftPeer peer, RaftRequest request) {
        Mono<Ballot> attempt = peer.call(request).map(this::ballot).onErrorResume(unreachable -> {
            LOG.debug("No vote from {}: {}", peer.id(), unreachable.getMessage());
            return Mono.empty();
        });
        return PeerRetry.askAgain(group, peer.isReliable(), attempt);
    }

    private Ballot ballot(PeerReply reply) {
        if (reply.response() instanceof VoteReply vote) {
            return new Ballot(reply.from(), vote.term(), vote.isGranted());
        }
        if (reply.response() instanceof PreVoteReply vote) {
            return new Ballot(reply.from(), vote.term(), vote.isGranted());
        }
        NodeId voter = reply.from().node();
        refusals.keySet().retainAll(voters.get().stream().map(RaftPeer::id).toList());
        if (!ClusterBindingState.asksForHandshake(reply.response())
                && !reply.response().equals(refusals.put(voter, reply.response()))) {
            LOG.warn("node={} gets no vote from peer={} but {}", group.logName(), voter, reply.response());
        }
        return new Ballot(reply.from(), 0, false);
    }

    private record Count(VoteTally tally, List<Ballot> ballots, boolean isOutdated) {

        /** A granted vote that the core will not count must not end the round: another one may be on its way. */
        Count with(Ballot ballot, RaftView view) {
            boolean isYes = ballot.isGranted()
                    && (view.recognises(ballot.from()) || view.log().lastIndex() == 0);
            List<Ballot> more = new ArrayList<>(ballots);
            more.add(ballot);
            return new Count(tally.with(ballot.from().node(), isYes), more, isOutdated || ballot.term() > view.term());
        }

        boolean isClosed() {
            return isOutdated || tally.isDecided();
        }
    }
}
