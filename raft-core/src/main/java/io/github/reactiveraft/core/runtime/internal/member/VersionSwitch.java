package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.replicated.VersionEntry;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.peer.compat.OlderPeers;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Puts a command version in force when all members understand it, if this node leads. On the loop only. */
final class VersionSwitch {

    private static final Logger LOG = LoggerFactory.getLogger(VersionSwitch.class);

    /** With this payload, the question for a version takes {@link LeaderExecution#holdsSwitch} into account. */
    private static final Bytes UNLESS_HELD = Bytes.of(new byte[] {1});

    private final GroupContext group;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final MembershipProposer proposer;
    private final Replica<?, ?> replica;
    private final ClientFrontend<?, ?, ?> frontend;
    private final int allowed;
    /** The newest version that this node has proposed, which may be in force before it is applied here. */
    private int proposed = 1;

    VersionSwitch(
            GroupContext group,
            RaftLoop loop,
            PeerClients peers,
            MembershipProposer proposer,
            Replica<?, ?> replica,
            ClientFrontend<?, ?, ?> frontend) {
        this.group = group;
        this.loop = loop;
        this.peers = peers;
        this.proposer = proposer;
        this.replica = replica;
        this.frontend = frontend;
        this.allowed = replica.allowedVersion(loop.view().binding().options().maxLevel());
    }

    /** Tries after each election timeout, until this node's own version is in force. */
    Flux<CommandVersions> attempts() {
        Mono<CommandVersions> attempt = Mono.delay(group.timing().electionTimeoutMax(), group.loop())
                .filter(waited -> isDue())
                .flatMap(waited -> raise())
                .onErrorResume(RaftException.class, refused -> {
                    LOG.debug(
                            "node={} cannot switch the command version now: {}", group.logName(), refused.getMessage());
                    return Mono.empty();
                });
        return isAhead() ? attempt.repeat(this::isAhead) : Flux.empty();
    }

    /** Whether this node leads, and may use a higher version than the one in force. */
    boolean isDue() {
        return loop.view().role() == Role.LEADER && allowedByHosts() > replica.commandVersion();
    }

    private int allowedByHosts() {
        return replica.allowedVersion(group.host().allowedLevel());
    }

    private boolean isAhead() {
        return replica.understoodVersion() > replica.commandVersion();
    }

    /** The answer to {@link MessageType#UNDERSTOOD_VERSION}; from any thread. */
    Bytes understood(Bytes question) {
        return Bytes.of(
                ByteBuffer.allocate(Integer.BYTES).putInt(told(question)).array());
    }

    /** A member that is held at a feature level tells less than it understands, but cannot undo a switch. */
    private int told(Bytes question) {
        int offered = replica.execution()
                .filter(execution -> question.equals(UNLESS_HELD) && execution.holdsSwitch())
                .map(execution -> Math.min(allowed, execution.commandVersion() - 1))
                .orElse(allowed);
        return Math.max(offered, replica.commandVersion());
    }

    /**
     * The answer to {@link MessageType#VERSIONS_IN_FORCE}; from any thread. It first applies what earlier leaders have
     * committed.
     */
    Mono<CommandVersions> raise() {
        Bytes question = replica.execution().isPresent() ? UNLESS_HELD : Bytes.empty();
        return loop.call(proposer::leading)
                .delayUntil(view -> frontend.reads().caughtUpOnce())
                .flatMap(view -> raise(view, node -> understoodBy(node, question)));
    }

    /**
     * Switches before the first command of a new cluster whose leader executes, so that none is ever replayed. Such a
     * cluster may start with a majority, so a member that does not answer is taken to have this release.
     */
    Mono<?> first() {
        Function<NodeId, Mono<Integer>> hopefully =
                node -> understoodBy(node, Bytes.empty()).map(told -> told == 0 ? allowed : told);
        return Mono.defer(() ->
                isAhead() && replica.execution().filter(LeaderExecution::isNew).isPresent()
                        ? loop.call(proposer::leading).flatMap(view -> raise(view, hopefully))
                        : Mono.empty());
    }

    private Mono<CommandVersions> raise(RaftView view, Function<NodeId, Mono<Integer>> versionOf) {
        return Flux.fromIterable(everybody(view.membership()))
                .flatMap(node -> versionOf.apply(node).map(version -> Map.entry(node, version)), Membership.MAX_MEMBERS)
                .collect(() -> new TreeMap<NodeId, Integer>(), (all, one) -> all.put(one.getKey(), one.getValue()))
                // In a task of its own: without peers, all of this happens within a step of the core.
                .delayUntil(understood ->
                        loop.<Mono<?>>call(() -> switchTo(understood)).flatMap(applied -> applied))
                .map(understood -> new CommandVersions(replica.commandVersion(), understood));
    }

    /** Also those that are about to be added. */
    static SortedSet<NodeId> everybody(Membership membership) {
        SortedSet<NodeId> all = new TreeSet<>(membership.members().keySet());
        all.addAll(membership.end().members().keySet());
        return all;
    }

    private Mono<?> switchTo(SortedMap<NodeId, Integer> understood) {
        SortedSet<NodeId> members = everybody(proposer.leading().membership());
        // Callers must ask again. A new service would otherwise go on without the switch, and log its commands.
        if (!understood.keySet().containsAll(members)) {
            throw new RaftException.Unavailable("A member was added while the members were asked for their versions");
        }
        int common = members.stream()
                .mapToInt(node -> understood.getOrDefault(node, 0))
                .reduce(allowedByHosts(), Math::min);
        if (common <= replica.commandVersion()) {
            return Mono.empty();
        }
        proposer.prepareVersionSwitch();
        proposed = Math.max(proposed, common);
        return frontend.proposals()
                .append(VersionEntry.of(common), () -> {})
                .doOnNext(index ->
                        LOG.info("node={} index={} command version {} is in force", group.logName(), index, common))
                .onErrorMap(
                        RaftException.OutcomeUnknown.class,
                        lost -> new RaftException.Unavailable(group.self() + " has lost its leadership"));
    }

    /** 0 if it does not answer. A node that does not know the question understands only version 1. */
    private Mono<Integer> understoodBy(NodeId node, Bytes question) {
        if (node.equals(group.self())) {
            return Mono.just(told(question));
        }
        return peers.client(node)
                .ask(
                        MessageType.UNDERSTOOD_VERSION.message(question),
                        group.timing().electionTimeoutMax())
                .map(reply -> {
                    if (reply.response() instanceof Forwarded answer
                            && answer.payload().length() == Integer.BYTES) {
                        return answer.payload().buffer().getInt();
                    }
                    return OlderPeers.isUnknown(reply.response()) ? 1 : 0;
                })
                .defaultIfEmpty(0);
    }

    /** The version of a node that is to be added, once this one knows which is in force. */
    Mono<Integer> ofNewcomer(NodeId node) {
        return replica.understoodVersion() == 1
                ? Mono.just(1)
                : frontend.reads().caughtUpOnce().then(understoodBy(node, Bytes.empty()));
    }

    /** Throws if a node that is about to be added would stop at the switch. */
    void requireUnderstood(NodeId node, int version) {
        int inForce = Math.max(proposed, replica.commandVersion());
        if (version == 0) {
            throw new RaftException.Unavailable(node + " does not tell its command version");
        }
        if (version < inForce) {
            throw new RaftException.Rejected(
                    node + " cannot be added, because it understands command version " + version + ", and " + inForce
                            + " is in force: upgrade it first, or raise its max-feature-level",
                    null);
        }
    }

    /** Empty unless the newest version of this node is in force: then nobody needs to be asked. From any thread. */
    Mono<CommandVersions> reached() {
        return isAhead() ? Mono.empty() : Mono.just(new CommandVersions(replica.commandVersion(), new TreeMap<>()));
    }
}
