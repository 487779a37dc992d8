package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.configured;
import static io.github.reactiveraft.spring.StartFailureTranslator.started;
import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.host.internal.NodeAsHost;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.RecipeQuota;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Starts the application's node or host. A node is presented as a host, so the other beans need not know which. */
@ConditionalOnNode
final class Member {

    private static final Duration REPLAY_WAIT = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);

    private final NodeConfiguration settings;
    private final RaftProperties properties;
    private final StateMachineBeanFinder machine;
    private final RSocketRaftTransport transport;
    private final List<RaftCustomizer> customizers;

    private volatile @Nullable RaftHost host;
    /** Null on a node, whose only group exists from the beginning. */
    private volatile @Nullable GroupStartup startup;
    /** That of the latest replica, which may have moved away since. */
    private volatile @Nullable RecipeMachine recipes;

    Member(
            NodeConfiguration settings,
            RaftProperties properties,
            StateMachineBeanFinder machine,
            RSocketRaftTransport raftTransport,
            List<RaftCustomizer> customizers) {
        this.settings = settings;
        this.properties = properties;
        this.machine = machine;
        this.transport = raftTransport;
        this.customizers = customizers;
    }

    /** The member, once it has started; empty for a remote client, also if its parent context is a member. */
    static Optional<Member> of(BeanFactory beans) {
        Object client = beans.getBean(RaftAutoConfiguration.CLIENT);
        return client instanceof RaftNode || client instanceof RaftHost
                ? Optional.of(beans.getBean(Member.class)).filter(member -> member.host != null)
                : Optional.empty();
    }

    /** Blocks until the member listens, and returns its {@link RaftNode} or {@link RaftHost}. */
    Object start(WatchShutdown watches) {
        RecipeQuota quota =
                settings.config().isStoreOnDisk() ? properties.quota().onDisk() : properties.quota();
        RaftHost running = machine.isHosting() ? startHost() : startNode();
        host = running;
        if (machine.runsRecipes()) {
            running.replicas()
                    .filter(replica -> replica.kind().equals(DeclaredGroups.RECIPES))
                    .subscribe(replica -> keep(quota, replica.node()));
        }
        return running.singleNode()
                .<Object>map(node -> watches.tracked(node, machine.runsRecipes()))
                .orElseGet(() -> watches.tracked(running));
    }

    RaftHost host() {
        return requireNonNull(host, "The member has not started");
    }

    String cluster() {
        return settings.cluster();
    }

    Health health() {
        GroupStartup groups = startup;
        return groups == null ? host().health() : groups.health();
    }

    /** Empty while this member has no replica of the recipes. */
    Optional<RecipeMachine> recipeMachine() {
        return host().replica(DeclaredGroups.RECIPES).flatMap(replica -> Optional.ofNullable(recipes));
    }

    private RaftHost startNode() {
        String kind = machine.kind();
        StateMachine<?, ?, ?> replica = noted(kind, machine.machine());
        RaftServer<?, ?, ?> server = configured(() -> settings.config().server(replica, transport));
        String action = hasGroups()
                ? "A host has written this directory: set " + HostingCondition.PROPERTY + "=true"
                : settings.startAction();
        RaftNode<?, ?, ?> node = started(server::start, action);
        RaftHost presented = checkedAlone(new NodeAsHost(node, kind));
        if (machine.runsService() || machine.isRecordBean()) {
            started(() -> replayed(node), "Remove the cause, or run the release that has written the data");
        }
        return presented;
    }

    /** The creation of the groups begins here, because other beans may call them while they are initialized. */
    private RaftHost startHost() {
        DeclaredGroups groups = machine.groups(RaftAutoConfiguration.CLIENT, machine.runsRecipes());
        HostServer server = configured(() -> settings.config().host(transport));
        for (var kind : groups.kinds().entrySet()) {
            server = server.kind(
                    kind.getKey(), group -> noted(group.name(), kind.getValue().apply(group)));
        }
        for (RaftCustomizer customizer : customizers) {
            server = customizer.host(server);
        }
        String action = settings.startAction()
                + (machine.runsRecipes()
                                && !hasGroups()
                                && Files.isDirectory(settings.config().directory())
                        ? ". Only if the data could be of several kinds, and the nodes did not run the recipes, set raft.hosting.recipes=false at first"
                        : "");
        RaftHost running = checkedAlone(started(server::start, action));
        GroupStartup begun = new GroupStartup(
                running,
                groups.specs(),
                settings.runsAlone() ? null : properties.hosting().replicas());
        begun.conflict()
                .ifPresent(conflict -> refuse(
                        running,
                        conflict,
                        conflict.contains("shards=")
                                ? "Declare the service as before, or give the new one another name"
                                : "Restore the backup with --as and the service's name, then delete the group 'main'"));
        begun.createAll()
                .subscribe(null, failure -> LOG.error("node={} cannot create its groups", running.id(), failure));
        startup = begun;
        return running;
    }

    /** A node that was a host for a moment, and went back, still has its own files at the top. */
    private boolean hasGroups() {
        Path directory = settings.config().directory();
        return Files.isDirectory(directory.resolve("groups"))
                && !(Files.isDirectory(directory.resolve(HostAdmin.CATALOG_GROUP))
                        && Files.exists(directory.resolve("state")));
    }

    private StateMachine<?, ?, ?> noted(String group, StateMachine<?, ?, ?> replica) {
        if (group.equals(DeclaredGroups.RECIPES) && replica instanceof RecipeMachine own) {
            recipes = own;
        }
        return replica;
    }

    /** On the loopback interface, a member of a larger cluster would be out of the others' reach. */
    private RaftHost checkedAlone(RaftHost running) {
        Set<NodeId> members = running.placement().hosts().keySet();
        if (properties.node() == null && members.size() > 1) {
            refuse(
                    running,
                    "raft.node is not set, but the directory belongs to a cluster of " + members,
                    DefaultNode.ACTION);
        }
        return running;
    }

    private static void refuse(RaftHost running, String problem, String action) {
        started(() -> running.close().thenReturn(running), action);
        throw new RaftStartException(problem, action, null);
    }

    /**
     * A release that does not fit the stored schema stops the node when that part of the log is applied, which needs a
     * leader. Waiting for that makes it a failed start, which a deployment notices. The first member of a cluster that
     * was down has no leader, so the wait is limited.
     */
    private static Mono<RaftNode<?, ?, ?>> replayed(RaftNode<?, ?, ?> node) {
        long stored = node.status().lastIndex();
        return Flux.merge(node.statuses().filter(status -> status.lastApplied() >= stored), node.terminated())
                .next()
                .take(REPLAY_WAIT, SharedSchedulers.timers())
                .thenReturn(node);
    }

    @SuppressWarnings("unchecked") // The node runs the recipes.
    private static void keep(RecipeQuota quota, RaftNode<?, ?, ?> node) {
        quota.keep((RaftNode<RecipeMessage, RecipeMessage, RecipeMessage>) node)
                .subscribe(none -> {}, failure -> LOG.warn("node={} no longer tells its quota", node.id(), failure));
    }
}
