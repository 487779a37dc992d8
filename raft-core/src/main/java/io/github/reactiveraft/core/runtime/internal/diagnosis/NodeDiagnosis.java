package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.Problems;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.BootstrapRules;
import io.github.reactiveraft.core.protocol.LatestHandshakes;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.peer.PeerFacts;
import io.github.reactiveraft.core.runtime.internal.peer.PeerMismatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Collects the problems of this node. Without a leader it also logs why: soon, whenever the cause changes, and once a
 * minute. So no other part needs to log that members cannot be reached.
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
    private final PeerClients peers;
    private final RaftLoop loop;
    private final StatusPublisher publisher;
    private final InboundRequestTracker contacts;
    private final LocalProblems local;
    private final Supplier<Stream<Problem>> earlyWarnings;
    private @Nullable Diagnosis reported;
    private long reportedAt;

    public NodeDiagnosis(
            GroupContext group,
            RaftTransport transport,
            PeerClients peers,
            RaftLoop loop,
            StatusPublisher publisher,
            InboundRequestTracker contacts,
            LocalProblems local,
            Supplier<Stream<Problem>> earlyWarnings) {
        this.group = group;
        this.transport = transport;
        this.peers = peers;
        this.loop = loop;
        this.publisher = publisher;
        this.contacts = contacts;
        this.local = local;
        this.earlyWarnings = earlyWarnings;
        // The catalog's replica tells the problem of the transport that all groups of its host share.
        group.failing().monitor(transport::problem, group.settings().group().equals(HostAdmin.CATALOG_GROUP));
    }

    /** From any thread; never blocks. */
    public Diagnosis diagnose() {
        return problems().diagnosis();
    }

    /** From any thread; never blocks. */
    public NodeProblems problems() {
        RaftView view = loop.view();
        NodeFacts facts = facts(view);
        if (facts.status().hasEnded()) {
            return new NodeProblems(facts, List.of(LocalProblems.ended(facts)));
        }
        List<Problem> all = ofReadiness(facts, view);
        all.addAll(local.inBackground(facts));
        if (local.isOutsider(view) && all.stream().anyMatch(Problem::affectsProbes)) {
            return new NodeProblems(
                    facts,
                    all.stream()
                            .map(problem -> withSilentMembers(problem, view))
                            .toList());
        }
        List<MemberFacts> members =
                peers.members().stream().map(peer -> member(peer, view)).toList();
        List<Problem> found =
                DiagnosisRules.complete(facts, all, members, membersWithData(view), contacts.lateInterval());
        return new NodeProblems(facts, facts.hasLeader() ? found : withSuccessor(found, facts, view), earlyWarnings);
    }

    /**
     * A node that is being added may not know who leads, but it knows who does not answer. Its list of the members may
     * be outdated, so it gives no advice to start them.
     */
    private Problem withSilentMembers(Problem problem, RaftView view) {
        if (problem.code() != ProblemCode.CHANGING_MEMBERS) {
            return problem;
        }
        List<String> silent = peers.members().stream()
                .filter(peer -> member(peer, view).contact().silence() != null)
                .map(peer -> peer.id() + " at " + peer.address())
                .toList();
        return silent.isEmpty()
                ? problem
                : problem.as(
                        problem.code(),
                        problem.sentence() + "; it gets no answer from " + DiagnosisPhrases.list(silent));
    }

    /** Whether the health of {@link #problems} is ready, without the cost of looking at the other members. */
    public boolean isReady() {
        RaftView view = loop.view();
        NodeFacts facts = facts(view);
        return facts.byQuorum() == Readiness.READY
                && !facts.status().hasEnded()
                && ofReadiness(facts, view).stream().noneMatch(Problem::affectsProbes);
    }

    private List<Problem> ofReadiness(NodeFacts facts, RaftView view) {
        List<Problem> found = local.ofReadiness(facts, view);
        NodeId leader = contacts.recentLeader(view);
        if (leader != null && group.oneWay().cannotCall(leader)) {
            PeerClient peer = peers.known(leader);
            found.add(PeerProblems.leaderNotCallable(facts, leader, peer == null ? "its address" : peer.address()));
        }
        return found;
    }

    /**
     * After a forced recovery, starting the other lost members again would bring the old cluster back beside the new.
     */
    private static List<Problem> withSuccessor(List<Problem> found, NodeFacts facts, RaftView view) {
        ClusterIdentity own = view.binding().bound();
        for (LatestHandshakes.Received received : view.binding().handshakes().latest()) {
            ClusterIdentity other = received.handshake().cluster();
            NodeId node = received.from().node();
            if (own != null
                    && other != null
                    && other.parent().equals(Optional.of(own.id()))
                    && Problems.arrange(found).get(0).cause().code() == ProblemCode.UNREACHABLE) {
                Stream<Problem> lost = found.stream().filter(problem -> problem.code() == ProblemCode.UNREACHABLE);
                String sentence = view.self() + " has no leader, and " + node + " belongs to cluster " + other.id()
                        + ", which was restored or recovered from this cluster, " + own.id()
                        + ": if that has replaced this one, move the directory of " + view.self()
                        + " aside and start it empty; otherwise start "
                        + DiagnosisPhrases.list(DiagnosisRules.membersOf(lost)) + " again";
                Problem successor = facts.problem(ProblemCode.OTHER_CLUSTER, node, Problem.Wording.whole(sentence));
                Stream<Problem> rest = found.stream()
                        .filter(problem ->
                                !problem.code().isSilence() && !problem.code().isLackOfLeader());
                return Stream.concat(Stream.of(successor.withProbes(facts.byQuorum(), true)), rest)
                        .toList();
            }
        }
        return found;
    }

    private NodeFacts facts(RaftView view) {
        Duration silence = contacts.leaderSilence();
        return new NodeFacts(
                publisher.status(),
                group.settings().group(),
                transport.address(),
                contacts.hasLeader(view) ? Duration.ZERO : silence,
                silence.compareTo(group.timing().electionTimeoutMax().multipliedBy(TIMEOUT)) > 0,
                local.byQuorum(view),
                new Quorum(view.membership()));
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
        return local.pulse()
                .beats()
                .filter(beat -> !contacts.hasLeader(loop.view()))
                .doOnNext(beat -> noteDenials())
                .flatMap(beat -> Flux.fromIterable(peers.members())
                        .filter(peer -> peer.contact().isStatusNeeded(waitsWithoutElection()))
                        .flatMap(
                                peer -> peer.ask(new GetStatus(), group.timing().electionTimeoutMax()))
                        .then(Mono.<Diagnosis>empty())
                        .mergeWith(Mono.fromSupplier(this::report)));
    }

    /** A learner, or a voter that lets others go first, asks for no votes. So nothing else shows it who leads. */
    private boolean waitsWithoutElection() {
        RaftView view = loop.view();
        return view.role() == Role.FOLLOWER
                && !view.isEmpty()
                && view.membership().hasMember(group.self())
                && contacts.leaderSilence()
                                .compareTo(group.timing().electionTimeoutMax().multipliedBy(2))
                        > 0;
    }

    /** An empty node starts no election in a cluster that exists, but still has to learn why no leader reaches it. */
    private void noteDenials() {
        if (contacts.leaderSilence().compareTo(group.timing().electionTimeoutMax()) > 0) {
            List<NodeId> withData = membersWithData(loop.view());
            peers.members().stream()
                    .filter(peer -> withData.contains(peer.id()))
                    .forEach(peer -> peer.contact().deniesVote());
        }
    }

    /** Those whose data keep this empty node from starting an election, unless it has reported that itself. */
    private List<NodeId> membersWithData(RaftView view) {
        BootstrapRules.Obstacle obstacle = BootstrapRules.obstacle(view);
        return obstacle != null && obstacle.kind() == BootstrapRules.Kind.CLUSTER_EXISTS && !local.hasIdentityProblem()
                ? obstacle.nodes()
                : List.of();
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
        LOG.warn("node={} term={} {}", group.logName(), loop.view().term(), latest.sentence());
        return latest;
    }
}
