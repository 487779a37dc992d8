package io.github.reactiveraft.core.runtime.internal.identity;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.LatestHandshakes;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Binds the node to the cluster that the core has decided on, and reports what follows. See
 * {@code docs/operate/identity.md}.
 */
public final class NodeIdentity {

    private final Logger logger;
    private final GroupContext group;
    private final GroupStorage storage;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final StatusPublisher publisher;
    private final PeriodicHandshakes rounds;
    private final FailingTasks.Task beingAlone;

    /** The clusters of strangers that were reported, by name; on the loop only. */
    private final SortedMap<NodeId, ClusterIdentity> strangers = new TreeMap<>();

    private @Nullable IdentityProblem reported;

    public NodeIdentity(
            GroupContext group,
            GroupStorage storage,
            RaftLoop loop,
            PeerClients peers,
            StatusPublisher publisher,
            ILoggerFactory loggers) {
        this.logger = loggers.getLogger(NodeIdentity.class.getName());
        this.group = group;
        this.storage = storage;
        this.loop = loop;
        this.peers = peers;
        this.publisher = publisher;
        this.beingAlone = group.failing().retriedTask();
        this.rounds = new PeriodicHandshakes(
                group.pausable(),
                loop,
                peers,
                () -> !group.host().isShared()
                        && (IdentityProblem.isRestoredAlone(loop.view()) || !rivals().isEmpty()));
    }

    /** Runs as long as the node, and tells the core when the storage has the id. */
    public Flux<Event> events() {
        Mono<Event> bound = loop.milestones()
                .filter(view -> view.binding().stage() == ClusterBindingState.Stage.WRITING)
                .next()
                .doOnNext(this::warnOfAbsentMembers)
                .mapNotNull(view -> view.binding().cluster())
                .flatMap(this::write);
        Mono<Void> reports = loop.milestones()
                .doOnNext(this::report)
                .then()
                .and(rounds.answered().doOnNext(this::reportRival));
        return Flux.merge(bound, rounds.run().and(reports).then(Mono.empty()));
    }

    private void warnOfAbsentMembers(RaftView view) {
        List<NodeId> absent = view.membership().voters().stream()
                .filter(node -> view.membership().dataOf(node) == 0)
                .toList();
        // Hosts need no warning: the catalog creates each group once, so there is no earlier cluster.
        if (view.role() == Role.LEADER
                && view.memberships().index() == 1
                && !absent.isEmpty()
                && !group.host().isShared()) {
            logger.warn(
                    "node={} has bootstrapped a new cluster without an answer from {}. If they have data, there are two clusters now. The setting strict-bootstrap prevents that",
                    group.logName(),
                    absent);
        }
    }

    private Mono<Event> write(ClusterIdentity cluster) {
        return storage.runOnIo(
                        () -> storage.log().clusterIdentity().orElseThrow().write(cluster))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, group.timing().electionTimeoutMin())
                        .scheduler(group.loop())
                        .filter(failure -> failure instanceof StorageException storage
                                && storage.reason() == StorageException.Reason.FULL))
                .then(Mono.fromRunnable(() -> logger.info("node={} belongs to cluster {}", group.logName(), cluster)))
                .thenReturn(new Event.Bound());
    }

    private void report(RaftView view) {
        publisher.cluster(view.binding().bound());
        IdentityProblem problem = problem(view);
        IdentityProblem lasting = problem != null && problem.isLasting() ? problem : null;
        if (!Objects.equals(lasting, reported)) {
            // Hosts remove and refill their replicas by themselves, so the advice would mislead.
            boolean isLogged = !group.host().isShared();
            if (isLogged && lasting != null && (reported == null || reported.code() != lasting.code())) {
                logger.warn("node={} {}", group.logName(), lasting.sentence());
            }
            if (isLogged && lasting == null) {
                logger.info("node={} no longer has the problem that it has warned of", group.logName());
            }
            reported = lasting;
            if (lasting != null && lasting.code() == ProblemCode.OTHER_CLUSTER && view.role() == Role.LEADER) {
                loop.emit(new Event.QuorumLost(view.epoch()));
            }
            publisher.identityProblem(lasting == null ? null : new RaftException.Unavailable(lasting.sentence()));
        }
        reportStrangers(view);
    }

    private void reportStrangers(RaftView view) {
        ClusterIdentity own = view.binding().bound();
        SortedMap<NodeId, ClusterIdentity> now = new TreeMap<>();
        for (LatestHandshakes.Received received : view.binding().handshakes().latest()) {
            NodeId node = received.from().node();
            ClusterIdentity other = received.handshake().cluster();
            if (own != null && other != null && received.handshake().isBound() && !other.equals(own)) {
                now.put(node, other);
                if (!Objects.equals(other, strangers.get(node))) {
                    logger.warn(
                            "node={} of cluster {} ignores {}, which belongs to cluster {}",
                            group.logName(),
                            own,
                            node,
                            other);
                }
            }
        }
        strangers.clear();
        strangers.putAll(now);
    }

    /** Those of the configured members that run another cluster. The diagnosis names the present members anyway. */
    private List<NodeId> rivals() {
        return strangers.keySet().stream()
                .filter(node -> group.settings().members().contains(node)
                        && !loop.view().membership().hasMember(node))
                .toList();
    }

    private void reportRival(NodeId answered) {
        if (rivals().contains(answered)) {
            beingAlone.failed(
                    "has " + rivals()
                            + " among its configured members, which run another cluster of the same name: decide which cluster to keep, move the directories of the other one aside, and add its nodes empty",
                    null);
        } else if (rivals().isEmpty()) {
            beingAlone.succeeded();
        }
    }

    private @Nullable IdentityProblem problem(RaftView view) {
        return IdentityProblem.of(view, group.settings().readmitsEmptyMembers());
    }

    /** Why this node does not serve as a member; empty if nothing is known against it. From any thread. */
    public List<Problem> problems() {
        IdentityProblem found = problem(loop.view());
        return found == null
                ? List.of()
                : found.members().stream()
                        .map(member -> group.problem(found.code(), member, found.sentence()))
                        .toList();
    }

    /**
     * Whether the node may start an election; on the loop only. An empty or restored one first asks its peers for a
     * cluster.
     */
    public boolean mayStartElection(RaftView view) {
        if (view.isEmpty()) {
            return rounds.hasAskedAll();
        }
        return reported == null && (!IdentityProblem.hasJustBeenRestored(view) || rounds.hasAskedAll());
    }

    /** Gives the core a new id, for a cluster that has none; on the loop only. */
    public void offerId() {
        ClusterBindingState binding = loop.view().binding();
        if (!binding.hasId() && binding.options().allowedLevel() > 0) {
            loop.emit(new Event.IdentityOffered(ClusterId.random(group.random()), peers.addresses()));
        }
    }

    /** A node has sent a request without a handshake; from any thread. */
    public void missesHandshake(NodeId node) {
        loop.execute(() -> rounds.missing(node));
    }
}
