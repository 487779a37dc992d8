package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.protocol.MembershipSteps;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.role.Followers;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The changes that a leader makes by itself: it admits empty nodes, notes moves, and gives its cluster an id. */
final class AutomaticMembershipChanges {

    private static final Logger LOG = LoggerFactory.getLogger(AutomaticMembershipChanges.class);

    /** A new address is written down if it is in use so many election timeouts after the old one was tried again. */
    private static final int MOVE_TIMEOUTS = 2;

    private final GroupContext group;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final Followers followers;
    private final MembershipProposer proposer;

    AutomaticMembershipChanges(
            GroupContext group, RaftLoop loop, PeerClients peers, Followers followers, MembershipProposer proposer) {
        this.group = group;
        this.loop = loop;
        this.peers = peers;
        this.followers = followers;
        this.proposer = proposer;
    }

    /**
     * Runs as long as the node.
     *
     * @param offerId gives the core an id, which it proposes if all members allow that
     */
    Mono<Void> run(Runnable offerId) {
        Flux<Long> leading = loop.milestones()
                .map(view -> view.role() == Role.LEADER)
                .distinctUntilChanged()
                .switchMap(isLeading ->
                        isLeading ? Flux.interval(group.timing().electionTimeoutMax(), group.loop()) : Flux.empty())
                .onBackpressureDrop();
        return Mono.when(
                followers.otherData().doOnNext(from -> loop.execute(() -> admit(from))),
                leading.doOnNext(tick -> switchFeatures(offerId))
                        .doOnNext(tick -> loop.execute(this::moveSelf))
                        .onBackpressureDrop()
                        .concatMap(tick -> moves(), 0));
    }

    /** A member that is down may be about to come back with a lower feature level. */
    private void switchFeatures(Runnable offerId) {
        if (loop.view().membership().members().keySet().stream().allMatch(followers::isAnswering)) {
            offerId.run();
        }
    }

    /**
     * A node answers under the name of a member, but not with its directory. A voter first loses the old directory, and
     * gets the new one with the next answer. No step waits for a change of the voters, nor holds one up.
     */
    private void admit(Sender from) {
        RaftView view = loop.view();
        Membership now = view.membership();
        NodeId node = from.node();
        ClusterIdentity cluster = view.binding().bound();
        Handshake told = view.binding().handshakes().of(from);
        long named = now.dataOf(node);
        long directory = from.incarnation().drawn();
        if (view.role() != Role.LEADER
                || cluster == null
                || told == null
                || !told.fits(cluster)
                || !now.hasMember(node)
                || named == directory) {
            return;
        }
        // Without a majority of the others, the step could not be committed, and the old directory would not count
        // again.
        boolean mayReplace = group.settings().readmitsEmptyMembers()
                && new Quorum(now).isReached(voter -> !voter.equals(node) && followers.isAnswering(voter));
        if (named == 0 || mayReplace) {
            long next = named != 0 && now.hasVoter(node) ? 0 : directory;
            if (propose(node, member -> member.withData(next)) && named != 0) {
                LOG.warn("node={} {} has lost its data, and is re-added with its new directory", group.logName(), node);
            }
        }
    }

    /** Writes the new addresses of members into the log, so that nodes that start later find them. */
    private Flux<NodeId> moves() {
        return Flux.fromIterable(peers.members())
                .filter(peer -> peer.contact().facts().silence() == null)
                .map(PeerClient::id)
                .filter(node -> peers.movedTo(node) != null)
                .flatMap(this::confirmMove, Membership.MAX_MEMBERS);
    }

    /**
     * After an outage, the transport may have got through at another address first. So it tries the known one again,
     * once the outage is over.
     */
    private Mono<NodeId> confirmMove(NodeId node) {
        Member member = loop.view().membership().members().get(node);
        peers.tryFirst(node, member == null ? "" : member.address());
        return Mono.delay(group.timing().electionTimeoutMax().multipliedBy(MOVE_TIMEOUTS), group.loop())
                .then(Mono.defer(() -> proposer.requireUnderstood(loop.view().membership())))
                .then(loop.call(() -> move(node)))
                .onErrorResume(RaftException.class, refused -> {
                    LOG.debug(
                            "node={} cannot write down that {} has moved: {}",
                            group.logName(),
                            node,
                            refused.getMessage());
                    return Mono.empty();
                });
    }

    private void moveSelf() {
        String address = peers.ownMove();
        if (address != null && propose(group.self(), member -> member.at(address))) {
            LOG.info("node={} has moved to {}", group.logName(), address);
        }
    }

    private @Nullable NodeId move(NodeId node) {
        String address = peers.movedTo(node);
        if (address == null || !followers.isAnswering(node) || !propose(node, member -> member.at(address))) {
            return null;
        }
        LOG.info("node={} {} has moved to {}", group.logName(), node, address);
        return node;
    }

    /** Changes one member of the present membership; false if the core does not allow that now. */
    private boolean propose(NodeId node, UnaryOperator<Member> change) {
        RaftView view = loop.view();
        Membership next = MembershipSteps.withMember(view.membership(), node, change);
        loop.step(new MembershipProposed(view.epoch(), next));
        return loop.view().membership().equals(next);
    }
}
