package io.github.reactiveraft.core.runtime.member;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.role.RoleFlows;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The changes that a leader begins by itself: for members that have moved, or have lost their data. */
final class MembershipUpkeep {

    private static final Logger LOG = LoggerFactory.getLogger(MembershipUpkeep.class);

    /** The new address of a member is written down if it was in use after so many election timeouts. */
    private static final int MOVE_TIMEOUTS = 3;

    private final NodeParts parts;
    private final RaftLoop loop;
    private final MembershipProposer proposer;
    private final RoleFlows roles;

    MembershipUpkeep(NodeParts parts, RaftLoop loop, MembershipProposer proposer, RoleFlows roles) {
        this.parts = parts;
        this.loop = loop;
        this.proposer = proposer;
        this.roles = roles;
    }

    /** Runs as long as the node. */
    Mono<Void> run() {
        return Mono.when(moves(), parts.settings().readmitsEmptyMembers() ? readmissions() : Flux.empty());
    }

    /**
     * Writes the new addresses of members that have moved into the log, so that nodes that start later find them. Emits
     * the memberships that led to it.
     */
    private Flux<RaftView> moves() {
        Duration interval = parts.timing().electionTimeoutMax().multipliedBy(MOVE_TIMEOUTS);
        return loop.milestones()
                .map(view -> view.role() == Role.LEADER)
                .distinctUntilChanged()
                .switchMap(isLeading -> isLeading
                        ? Mono.delay(interval, parts.loop())
                                .map(waited -> loop.view())
                                .filter(view -> !proposer.located(view.membership(), view.membership())
                                        .equals(view.membership()))
                                .flatMap(this::move)
                                .repeat()
                        : Flux.empty());
    }

    private Mono<RaftView> move(RaftView view) {
        Membership members = view.membership();
        if (members.target() != null) {
            return Mono.empty();
        }
        return proposer.requireRelease(view, members)
                .then(proposer.onLoop(() -> proposer.begin(0, members, Collections.emptySet())))
                .doOnNext(begun -> LOG.info(
                        "node={} members have moved: {}",
                        parts.self(),
                        MembershipRequests.members(begun.membership().end()).addresses()))
                .thenReturn(view)
                .onErrorResume(RaftException.class, refused -> {
                    LOG.debug("node={} cannot write down who has moved: {}", parts.self(), refused.getMessage());
                    return Mono.empty();
                });
    }

    /**
     * Takes members in again that have lost their data, one at a time: each has to vote again before the next one may
     * lose its vote. Emits the names.
     */
    private Flux<NodeId> readmissions() {
        return roles.otherData()
                .filter(this::mayBeReadmitted)
                .onBackpressureLatest()
                .concatMap(this::readmit, 1);
    }

    /** During a change, only one that has no vote: the change may be waiting for it. */
    private boolean mayBeReadmitted(Sender from) {
        Membership now = loop.view().membership();
        return now.target() == null || !now.hasVoter(from.node());
    }

    private Mono<NodeId> readmit(Sender from) {
        NodeId node = from.node();
        SortedMap<NodeId, Long> data = new TreeMap<>();
        data.put(node, from.incarnation().drawn());
        return proposer.onLoop(proposer::leading)
                .filter(view ->
                        view.membership().dataOf(node) != from.incarnation().drawn())
                .flatMap(view -> proposer.requireRelease(view, view.membership())
                        .then(proposer.onLoop(() -> proposer.begin(
                                0,
                                MembershipProposer.withData(
                                        loop.view().membership().end(), data),
                                data.keySet()))))
                .doOnNext(begun -> LOG.warn(
                        "node={} {} has lost its data, and is taken in again as a new member", parts.self(), node))
                .onErrorResume(RaftException.class, refused -> {
                    LOG.warn(
                            "node={} {} has lost its data, and cannot be taken in again: {}",
                            parts.self(),
                            node,
                            refused.getMessage());
                    return Mono.empty();
                })
                .then(Mono.delay(parts.timing().electionTimeoutMax(), parts.loop()))
                .thenReturn(node);
    }
}
