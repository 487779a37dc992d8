package io.github.reactiveraft.core.runtime.internal.compat;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Founding;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftRequest.Introduce;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Founded;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;
import io.github.reactiveraft.core.protocol.Event.SameBootstrapFound;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRetry;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Compares the members that this node was bootstrapped with, with those of other nodes of the same cluster name. A
 * first start with a wrong list of members bootstraps a second cluster beside the first. Both sides report it, with
 * both lists. A node that can only be the mistake does not lead: one that was bootstrapped alone, not long ago, though
 * others count on it; and one without data, if another has long been in use with other members. A majority of several
 * members that has data goes on in any case. On the loop only.
 */
public final class BootstrapCheck {

    /** As many members as a cluster can have. The limit is against made-up names. */
    private static final int MAX_OTHERS = 31;

    private static final int ATTEMPTS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(BootstrapCheck.class);

    private final GroupContext group;
    private final RaftTransport transport;
    private final RaftLoop loop;
    private final BootstrapGracePeriod establishedLog;
    private final StatusPublisher publisher;
    private final PeerClients peers;
    /** {@link Membership#NONE} for a node that joined the cluster, until another member tells it. */
    private Membership initialMembers;

    private final Sinks.Many<Boolean> news = Sinks.many().multicast().directBestEffort();
    /** The nodes that were bootstrapped differently; and how, if they could be asked. */
    private final NavigableMap<NodeId, Optional<Founding>> others = new TreeMap<>();

    private volatile @Nullable RaftException problem;
    private boolean hasIntroduced;
    private boolean isTransportTooOld;

    /** @param initialMembers the members that this node was bootstrapped with */
    public BootstrapCheck(
            GroupContext group,
            RaftTransport transport,
            RaftLoop loop,
            Membership initialMembers,
            BootstrapGracePeriod establishedLog,
            StatusPublisher publisher,
            PeerClients peers) {
        this.group = group;
        this.transport = transport;
        this.loop = loop;
        this.initialMembers = initialMembers;
        this.establishedLog = establishedLog;
        this.publisher = publisher;
        this.peers = peers;
    }

    /** Tells a node how this one was bootstrapped, and its address, until there is an answer; returns that. */
    Mono<PeerReply> introduce(PeerClient peer) {
        Duration timeout = group.timing().electionTimeoutMax();
        Mono<PeerReply> answer = Mono.defer(
                        () -> peer.ask(new Introduce(own(), transport.advertisedAddress()), timeout))
                .filter(BootstrapCheck::isAnswer)
                .doOnNext(reply -> {
                    hasIntroduced = true;
                    if (reply.response() instanceof Founded founded) {
                        learn(peer.id(), Optional.of(founded.own()));
                    } else {
                        contacted(peer.id());
                    }
                });
        if (transport.carriesMessages()) {
            return PeerRetry.askUntilAnswered(group, answer);
        }
        // A transport of release 0.1 does not know the request. That shows if it fails while others get through.
        Mono<PeerReply> attempt = PeerRetry.askUntilAnswered(group, peer.ask(new GetStatus(), timeout))
                .then(answer);
        return Mono.defer(() -> isTransportTooOld
                ? Mono.empty()
                : attempt.repeat(ATTEMPTS - 1).next().switchIfEmpty(Mono.fromRunnable(this::giveUp)));
    }

    private void giveUp() {
        if (!isTransportTooOld && !hasIntroduced) {
            isTransportTooOld = true;
            LOG.warn(
                    "node={} has a transport that does not carry the requests of release 0.2, so its members cannot be changed",
                    group.self());
        }
    }

    /** Whether a peer and the way to it know the requests of release 0.2. Fails if no answer comes. */
    Mono<Boolean> probe(PeerClient peer) {
        return Mono.defer(() -> peer.call(
                        new Introduce(own(), transport.advertisedAddress()),
                        group.timing().electionTimeoutMax()))
                .map(reply -> reply.response() instanceof Founded);
    }

    /** A member of release 0.1 does not know the request, and refuses it as malformed. */
    private static boolean isAnswer(PeerReply reply) {
        return reply.response() instanceof Founded
                || (reply.response() instanceof Refused refused && refused.reason() == Refused.Reason.MALFORMED);
    }

    /** Tells another node how this one was bootstrapped; from any thread. */
    public Mono<RaftResponse> answer(Sender from, Introduce introduction) {
        return Mono.<RaftResponse>fromSupplier(() -> {
                    peers.introduced(from, introduction.address());
                    learn(from.node(), Optional.of(introduction.own()));
                    return new Founded(own(), removedAt(from.node()));
                })
                .subscribeOn(group.loop());
    }

    private long removedAt(NodeId node) {
        RaftView view = loop.view();
        long index = view.memberships().index();
        return view.membership().hasMember(node) || view.commitIndex() < index ? 0 : index;
    }

    private boolean hasJoined() {
        return initialMembers.equals(Membership.NONE);
    }

    private Founding own() {
        RaftView view = loop.view();
        return new Founding(initialMembers, view.log().lastIndex(), isEstablished(view));
    }

    /** An operator who has changed the members knows this cluster. */
    private boolean isEstablished(RaftView view) {
        return hasChanged(view) || establishedLog.checkEstablished(view);
    }

    private static boolean hasChanged(RaftView view) {
        return !view.membership().isPlain();
    }

    /**
     * A member does not count this node as one. That proves nothing if members have come and gone; the peer then
     * introduces itself, unless it runs release 0.1, which cannot be in such a cluster.
     */
    public void refused(NodeId peer) {
        if (!others.containsKey(peer) && !hasChanged(loop.view())) {
            learn(peer, Optional.empty());
        }
    }

    /**
     * A node of this cluster name made contact. If it is no member, it was bootstrapped differently, however that was.
     */
    public void contacted(NodeId node) {
        if (!hasJoined() && !loop.view().membership().hasMember(node)) {
            refused(node);
        }
    }

    private void learn(NodeId node, Optional<Founding> founding) {
        Membership theirs = founding.map(Founding::members).orElse(null);
        if (hasJoined() && theirs != null) {
            initialMembers = theirs;
        }
        Founding own = own();
        if (own.members().equals(theirs) || Membership.NONE.equals(theirs)) {
            others.remove(node);
            if (!loop.view().membership().hasMember(node)) {
                loop.emit(new SameBootstrapFound(node));
            }
        } else if (others.containsKey(node) || others.size() < MAX_OTHERS) {
            Optional<Founding> before = others.put(node, founding);
            boolean isNews = before == null || !before.map(Founding::members).equals(founding.map(Founding::members));
            if (isNews && founding.isPresent()) {
                LOG.warn("node={} {}", group.self(), describe(own, others.subMap(node, true, node, true)));
            }
        }
        problem = null;
        news.emitNext(true, FAIL_FAST);
    }

    /**
     * Ends a leadership that this node must not have. While any node is known that was bootstrapped differently, this
     * looks at each view of the core, and publishes the problem.
     */
    public Flux<Event> resignations() {
        return news.asFlux()
                .startWith(true)
                .switchMap(met -> loop.views().takeUntil(view -> others.isEmpty()))
                .doOnNext(this::showProblem)
                .filter(view -> view.role() == Role.LEADER && !mayLead(view))
                .map(view -> new QuorumLost(view.epoch()));
    }

    private void showProblem(RaftView view) {
        if (others.isEmpty() || (mayLead(view) && view.leader() != null)) {
            problem = null;
        } else if (problem == null) {
            problem = new RaftException.Unavailable(describe(own(), others));
        }
        publisher.wrongMembers(problem);
    }

    /** Whether this node may start an election, and stay the leader. */
    public boolean mayLead(RaftView view) {
        return others.isEmpty() || !isMistake(view);
    }

    private boolean isMistake(RaftView view) {
        return initialMembers.voters().size() == 1
                ? !isEstablished(view)
                : view.log().lastIndex() == 0
                        && others.values().stream()
                                .anyMatch(other ->
                                        other.map(Founding::isEstablished).orElse(false));
    }

    /** Why a wrong list of members keeps the node from serving; null if none does. From any thread. */
    @Nullable
    public RaftException problem() {
        return problem;
    }

    private String describe(Founding own, Map<NodeId, Optional<Founding>> different) {
        StringBuilder lists = new StringBuilder(group.self() + " with " + own);
        different.forEach((node, founding) -> lists.append("; " + node + " with ")
                .append(founding.map(Founding::toString).orElse("a list that it cannot tell")));
        return "Members were bootstrapped with different lists, so there may be two clusters of one name (" + lists
                + "): keep the data that you need, correct the members of the others, and start those in new directories";
    }
}
