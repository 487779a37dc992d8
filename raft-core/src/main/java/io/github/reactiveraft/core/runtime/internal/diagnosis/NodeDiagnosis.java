package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.BootstrapRules;
import io.github.reactiveraft.core.protocol.LatestHandshakes;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerFacts;
import io.github.reactiveraft.core.runtime.internal.peer.PeerMismatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Tells why this node has no leader, or what else is wrong. Without a leader it also logs that: soon, whenever the
 * cause changes, and once a minute. So no other part needs to log that members cannot be reached.
 */
public final class NodeDiagnosis {

    private static final Logger LOG = LoggerFactory.getLogger(NodeDiagnosis.class);

    /** Elections are over by then. */
    private static final Duration FIRST_REPORT = Duration.ofSeconds(10);

    private static final Duration NEXT_REPORT = Duration.ofMinutes(1);

    /** So many of the longest election timeouts are enough for an election, even if votes are split. */
    private static final int TIMEOUT = 5;

    private final GroupContext group;
    private final RaftTransport transport;
    private final Supplier<List<PeerClient>> peers;
    private final Supplier<RaftView> views;
    private final InboundRequestTracker contacts;
    private final Problems problems;
    private final LoopDelayMonitor pulse;
    private @Nullable Diagnosis reported;
    private long reportedAt;

    /** What other parts have found out; supplied on any thread. */
    public record Problems(
            Supplier<RaftStatus> status,
            Supplier<@Nullable Diagnosis> identity,
            Supplier<@Nullable RaftException> wrongMembers,
            Supplier<@Nullable RaftException> lostData,
            Supplier<@Nullable String> wrongClock,
            Supplier<@Nullable RaftException> removal) {}

    public NodeDiagnosis(
            GroupContext group,
            RaftTransport transport,
            Supplier<List<PeerClient>> peers,
            Supplier<RaftView> views,
            InboundRequestTracker contacts,
            Problems problems) {
        this.group = group;
        this.transport = transport;
        this.peers = peers;
        this.views = views;
        this.contacts = contacts;
        this.problems = problems;
        this.pulse = new LoopDelayMonitor(group);
        group.failing().monitor(transport::problem);
    }

    /** From any thread; never blocks. */
    public Diagnosis diagnose() {
        RaftStatus status = problems.status().get();
        Diagnosis found = diagnose(status);
        List<String> failing = status.hasEnded() ? List.of() : group.failing().problems();
        if (failing.isEmpty()) {
            return found;
        }
        String sentence = group.self() + " " + String.join(". It also ", failing);
        return found.isHealthy()
                ? new Diagnosis(Diagnosis.Cause.UNEXPLAINED, List.of(group.self()), sentence)
                : new Diagnosis(found.cause(), found.members(), found.sentence() + ". Besides, " + sentence);
    }

    /** Without the failing tasks. */
    public Diagnosis diagnose(RaftStatus status) {
        Diagnosis identity = status.hasEnded() ? null : problems.identity().get();
        if (identity == null) {
            NodeFacts facts = facts(status, message(problems.lostData().get()));
            Diagnosis diagnosis = DiagnosisRules.diagnose(facts);
            Diagnosis successor = !facts.hasLeader() && diagnosis.cause() == Diagnosis.Cause.UNREACHABLE
                    ? successor(views.get(), diagnosis.members())
                    : null;
            return successor != null ? successor : diagnosis;
        }
        // Members that are only down come first: with them, nobody may need the lost data.
        boolean isWeighed = identity.cause() == Diagnosis.Cause.DATA_LOST
                && views.get().membership().hasMember(group.self());
        return isWeighed ? DiagnosisRules.diagnose(facts(status, identity.sentence())) : identity;
    }

    /**
     * After a forced recovery, starting the other lost members again would bring the old cluster back beside the new.
     */
    private static @Nullable Diagnosis successor(RaftView view, List<NodeId> unreachable) {
        ClusterIdentity own = view.binding().bound();
        for (LatestHandshakes.Received received : view.binding().handshakes().latest()) {
            ClusterIdentity other = received.handshake().cluster();
            NodeId node = received.from().node();
            if (own != null && other != null && other.parent().equals(Optional.of(own.id()))) {
                return new Diagnosis(
                        Diagnosis.Cause.OTHER_CLUSTER,
                        List.of(node),
                        view.self() + " has no leader, and " + node + " belongs to cluster " + other.id()
                                + ", which was restored or recovered from this cluster, " + own.id()
                                + ": if that has replaced this one, move the directory of " + view.self()
                                + " aside and start it empty; otherwise start " + DiagnosisPhrases.list(unreachable)
                                + " again");
            }
        }
        return null;
    }

    private NodeFacts facts(RaftStatus status, @Nullable String lostData) {
        RaftView view = views.get();
        Duration silence = contacts.leaderSilence();
        boolean hasLeader = contacts.hasLeader(view);
        return new NodeFacts(
                status,
                transport.address(),
                hasLeader ? Duration.ZERO : silence,
                silence.compareTo(group.timing().electionTimeoutMax().multipliedBy(TIMEOUT)) > 0,
                pulse.blocked(),
                pulse.recentStall(),
                machineDelay(),
                message(problems.wrongMembers().get()),
                lostData,
                contacts.lateInterval(),
                problems.wrongClock().get(),
                message(problems.removal().get()),
                new Quorum(view.membership()),
                peers.get().stream().map(peer -> member(peer, view)).toList());
    }

    private @Nullable Duration machineDelay() {
        return group.isMachineBehind() ? group.threads().delay() : null;
    }

    private static @Nullable String message(@Nullable RaftException problem) {
        return problem == null ? null : problem.getMessage();
    }

    private MemberFacts member(PeerClient peer, RaftView view) {
        PeerFacts contact = peer.contact().facts(group.host().silence(peer.id()));
        Sender sender = contact.sender();
        Refused found = sender != null && sender.node().equals(peer.id()) ? PeerMismatch.to(sender, view) : null;
        boolean isAboutData = found != null
                && (found.reason() == Refused.Reason.SUPERSEDED || found.reason() == Refused.Reason.INCARNATION);
        Refused objection = isAboutData && !peer.contact().wasUnrecognised() ? null : found;
        boolean wasMet =
                view.incarnations().containsKey(peer.id()) || view.membership().dataOf(peer.id()) != 0;
        return new MemberFacts(peer.id(), peer.address(), wasMet, objection, contact, connection(peer.id(), view));
    }

    private MemberFacts.Connection connection(NodeId peer, RaftView view) {
        if (view.role() == Role.LEADER && group.oneWay().cannotBeCalledBy(peer)) {
            return MemberFacts.Connection.INCOMING_BROKEN;
        }
        return peer.equals(view.leader()) && group.oneWay().cannotCall(peer)
                ? MemberFacts.Connection.OUTGOING_BROKEN
                : MemberFacts.Connection.NOT_BROKEN;
    }

    /** Emits what was logged. Also asks members without a leader what keeps them from voting. */
    public Flux<Diagnosis> reports() {
        return pulse.beats()
                .filter(beat -> !contacts.hasLeader(views.get()))
                .doOnNext(beat -> noteDenials())
                .flatMap(beat -> Flux.fromIterable(peers.get())
                        .filter(peer -> peer.contact().isStatusNeeded(waitsWithoutElection()))
                        .flatMap(
                                peer -> peer.ask(new GetStatus(), group.timing().electionTimeoutMax()))
                        .then(Mono.<Diagnosis>empty())
                        .mergeWith(Mono.fromSupplier(this::report)));
    }

    /** A learner, or a voter that lets others go first, asks for no votes. So nothing else shows it who leads. */
    private boolean waitsWithoutElection() {
        RaftView view = views.get();
        return view.role() == Role.FOLLOWER
                && !view.isEmpty()
                && view.membership().hasMember(group.self())
                && contacts.leaderSilence()
                                .compareTo(group.timing().electionTimeoutMax().multipliedBy(2))
                        > 0;
    }

    /** An empty node starts no election in a cluster that exists, but still has to learn why no leader reaches it. */
    private void noteDenials() {
        BootstrapRules.Obstacle obstacle = BootstrapRules.obstacle(views.get());
        if (obstacle != null
                && obstacle.kind() == BootstrapRules.Kind.CLUSTER_EXISTS
                && problems.identity().get() == null
                && contacts.leaderSilence().compareTo(group.timing().electionTimeoutMax()) > 0) {
            peers.get().stream()
                    .filter(peer -> obstacle.nodes().contains(peer.id()))
                    .forEach(peer -> peer.contact().deniesVote());
        }
    }

    private @Nullable Diagnosis report() {
        if (contacts.leaderSilence().compareTo(FIRST_REPORT) < 0) {
            reported = null;
            return null;
        }
        Diagnosis latest = diagnose();
        Diagnosis last = reported;
        // On a host that has lost its peers, this clock is slow, so that its many groups do not flood the log.
        long now = group.pausable().time().nanos();
        boolean isDue = last == null
                || now - reportedAt >= NEXT_REPORT.toNanos()
                || (now - reportedAt >= FIRST_REPORT.toNanos()
                        && !(latest.cause() == last.cause() && latest.members().equals(last.members())));
        if (!isDue) {
            return null;
        }
        reported = latest;
        reportedAt = now;
        LOG.warn("node={} term={} {}", group.logName(), views.get().term(), latest.sentence());
        return latest;
    }
}
