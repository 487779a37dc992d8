package io.github.reactiveraft.core.runtime.internal.compat;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftRequest.Introduce;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.protocol.LatestHandshakes;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Finds out, in a cluster that has no id yet, whether this node still is the one that the other members know: it can
 * have lost its data, have been given other initial members, or have been removed. Ends when the node is bound.
 */
public final class LegacyIdentityChecks {

    private final GroupContext group;
    private final RaftLoop loop;
    private final StatusPublisher publisher;
    private final BootstrapGracePeriod establishedLog;
    private final LostDataCheck lostData;
    private final BootstrapCheck founding;
    private final RemovalCheck removal;
    private final MissedReadmissionCheck admissions;
    private final PeerClients peers;
    private final Sinks.Many<NodeId> refusing = Sinks.many().multicast().directBestEffort();

    private volatile boolean isActive;

    public LegacyIdentityChecks(
            GroupContext group,
            RaftTransport transport,
            RaftLoop loop,
            LogCache log,
            Recovered recovered,
            StatusPublisher publisher,
            PeerClients peers) {
        this.group = group;
        this.loop = loop;
        this.peers = peers;
        this.publisher = publisher;
        establishedLog = new BootstrapGracePeriod(log, recovered);
        lostData = new LostDataCheck(group.self(), publisher);
        founding = new BootstrapCheck(group, transport, loop, recovered.membership(), establishedLog, publisher, peers);
        removal = new RemovalCheck(group.self(), loop, publisher);
        admissions = new MissedReadmissionCheck(group, peers, loop::view);
    }

    /** Reads what it needs of the log; completes before the node runs. */
    public Mono<Void> read() {
        return loop.view().binding().isBound() ? Mono.empty() : establishedLog.read();
    }

    /**
     * Begins once the cluster turns out to have no id: makes contact with all nodes, and tells the core what follows.
     */
    public Flux<Event> events() {
        Flux<RaftView> bound =
                loop.milestones().filter(view -> view.binding().stage() != ClusterBindingState.Stage.UNBOUND);
        return loop.milestones()
                .filter(LegacyIdentityChecks::isWithoutId)
                .next()
                .doOnNext(view -> isActive = true)
                .flatMapMany(view -> checks())
                .takeUntilOther(bound)
                .doOnComplete(this::end);
    }

    private static boolean isWithoutId(RaftView view) {
        ClusterBindingState binding = view.binding();
        return binding.stage() == ClusterBindingState.Stage.UNBOUND
                && (!view.isEmpty()
                        || binding.options().allowedLevel() == 0
                        || binding.handshakes().latest().stream()
                                .map(LatestHandshakes.Received::handshake)
                                .anyMatch(told -> !told.isBound() && (told.hasData() || told.allowedLevel() == 0)));
    }

    private Flux<Event> checks() {
        Flux<PeerClient> seeds = Flux.fromIterable(peers.membersAndSeeds())
                .filter(peer -> !loop.view().membership().hasMember(peer.id()));
        Flux<PeerClient> reachable = Flux.merge(seeds, peers.arrivals(loop.milestones()));
        return Flux.merge(
                founding.resignations(),
                removal.reports().then(Mono.empty()),
                new PeerIntroductions(group, reachable, this::introduce, loop::view).met(this::gone),
                refusing.asFlux().onBackpressureDrop().concatMap(this::introduceAgain, 1));
    }

    private void end() {
        if (isActive) {
            isActive = false;
            publisher.objection(null);
            publisher.wrongMembers(null);
            publisher.removal(null);
        }
    }

    /** Signals when a member is removed, or named with other data: then it arrives again. Never for other nodes. */
    private Mono<?> gone(NodeId peer) {
        Membership then = loop.view().membership();
        if (!then.hasMember(peer)) {
            return Mono.never();
        }
        return loop.milestones()
                .map(RaftView::membership)
                .filter(now -> !now.hasMember(peer) || now.dataOf(peer) != then.dataOf(peer))
                .next()
                .doOnNext(now -> {
                    if (!now.hasMember(peer)) {
                        lostData.forget(peer);
                    }
                });
    }

    private Flux<Event> introduce(PeerClient peer) {
        return founding.introduce(peer).doOnNext(removal::heard).flatMapMany(reply -> admissions.about(reply.from()));
    }

    /** A member that was away may not know those that have joined since, and forgets them when it restarts. */
    private Flux<Event> introduceAgain(NodeId peer) {
        Duration pause = group.timing().electionTimeoutMax();
        return introduce(peers.client(peer))
                .take(pause, group.loop())
                .concatWith(Mono.delay(pause, group.loop()).then(Mono.empty()));
    }

    /** Answers an introduction; from any thread. One that comes without a handshake is from release 0.2. */
    public Mono<RaftResponse> answer(Sender from, Introduce introduction) {
        return loop.<RaftResponse>call(() -> {
                    if (loop.view().binding().needsHandshakes()) {
                        loop.step(new Event.HandshakeReceived(from, Handshake.UNSUPPORTED));
                    }
                    return loop.view().strangerRefusal(from);
                })
                .switchIfEmpty(founding.answer(from, introduction))
                .onErrorReturn(RaftException.class, new Refused(Refused.Reason.NOT_RUNNING, "The node is stopping"));
    }

    /** A node has sent a request; from any thread. */
    public void contacted(Sender from, RaftRequest request) {
        // Not after GetStatus: its sender introduces itself, too, unless its release does not know that request.
        if (isActive
                && !(request instanceof GetStatus)
                && !loop.view().membership().hasMember(from.node())) {
            loop.execute(() -> founding.contacted(from.node()));
        }
    }

    /** A peer answered with its status or a refusal; on the loop only. */
    public void heard(PeerReply reply) {
        if (!isActive || !loop.view().membership().hasMember(reply.from().node())) {
            return;
        }
        lostData.heard(reply);
        if (reply.response() instanceof Refused refused && refused.reason() == Refused.Reason.SENDER) {
            founding.refused(reply.from().node());
            refusing.emitNext(reply.from().node(), FAIL_FAST);
        }
    }

    /** Whether this node may start an election. An empty one that others knew with data would bootstrap again. */
    public boolean mayStartElection(RaftView view) {
        return !isActive
                || (removal.problem() == null
                        && founding.mayLead(view)
                        && !(view.isEmpty() && lostData.problem() != null));
    }

    /** The checks that a change of the members needs as long as members of release 0.1 may run. */
    public LegacyMemberCheck memberCheck() {
        return new LegacyMemberCheck(group, loop, peers, founding);
    }

    /** What keeps the node from serving, or the other members from counting it. From any thread. */
    public List<Problem> problems() {
        return isActive
                ? Stream.of(
                                problem(ProblemCode.REMOVED, removal.problem()),
                                problem(ProblemCode.DIFFERENT_MEMBERS, founding.problem()),
                                problem(ProblemCode.DATA_LOST, lostData.problem()))
                        .flatMap(Optional::stream)
                        .toList()
                : List.of();
    }

    private Optional<Problem> problem(ProblemCode code, @Nullable RaftException problem) {
        return Optional.ofNullable(problem)
                .map(found -> group.problem(code, group.self(), String.valueOf(found.getMessage())));
    }
}
