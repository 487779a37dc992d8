package io.github.reactiveraft.core.runtime;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReportedProblem;
import io.github.reactiveraft.api.RoleChange;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.host.internal.ReportedCause;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.session.CloseHooks;
import io.github.reactiveraft.api.session.CommandWindow;
import io.github.reactiveraft.api.session.SubscriberHooks;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.MachineThreads;
import io.github.reactiveraft.core.runtime.internal.identity.ClusterOptions;
import io.github.reactiveraft.core.runtime.internal.identity.StoredBinding;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.member.MembershipRequests;
import io.github.reactiveraft.core.runtime.internal.node.GroupControl;
import io.github.reactiveraft.core.runtime.internal.node.NodeHost;
import io.github.reactiveraft.core.runtime.internal.node.NodeRuntime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.reactivestreams.Publisher;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The implementation of {@link RaftNode} that {@code RaftServer} starts. Applications should use it through that
 * interface.
 */
public final class RunningNode<C, Q, R> implements RaftNode<C, Q, R> {

    private final NodeId id;
    private final String group;
    private final Codecs<C, Q, R> codecs;
    private final NodeHost<C, Q, R> host;
    private final NodeRuntime<C, Q, R> runtime;
    private final ClientFrontend<C, Q, R> frontend;
    private final FailingTasks failing;
    private final CloseHooks closeHooks;

    /** Builds a node from what its storage held; nothing runs yet. Blocks, because it reads the cluster id. */
    public RunningNode(NodeParts parts, Recovered recovered, StateMachine<C, Q, R> machine) {
        this(
                parts,
                recovered,
                StoredBinding.read(parts, recovered, ClusterOptions.DEFAULTS),
                machine,
                GroupContext.of(parts, MachineThreads.LOOP));
    }

    /**
     * Builds a node with the default rules for who leads; nothing runs yet.
     *
     * @hidden because its parameters are internal types
     */
    @SuppressWarnings({"exports", "InvalidBlockTag"})
    public RunningNode(
            NodeParts parts,
            Recovered recovered,
            ClusterBindingState binding,
            StateMachine<C, Q, R> machine,
            GroupContext context) {
        this(parts, recovered, binding, machine, context, LeaderPolicy.DEFAULTS);
    }

    /**
     * For {@code RaftServer}, which has read the cluster id already.
     *
     * @hidden because its parameters are internal types
     */
    @SuppressWarnings({"exports", "InvalidBlockTag"})
    public RunningNode(
            NodeParts parts,
            Recovered recovered,
            ClusterBindingState binding,
            StateMachine<C, Q, R> machine,
            GroupContext context,
            LeaderPolicy leaders) {
        id = parts.self();
        group = parts.settings().group();
        codecs = machine;
        failing = context.failing();
        closeHooks = new CloseHooks(context.loop());
        host = new NodeHost<>(parts, recovered, binding, machine, context, leaders, LoggerFactory.getILoggerFactory());
        runtime = host.group();
        frontend = runtime.frontend();
    }

    /** Starts the transport, then the node. If the transport cannot start, this fails and nothing runs. */
    public Mono<RaftNode<C, Q, R>> start() {
        return host.start().thenReturn(this);
    }

    /** Returns the internal interface through which a host controls this node. It is not meant for applications. */
    @SuppressWarnings("exports")
    public GroupControl control() {
        return runtime.control();
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public Mono<R> submit(C command) {
        return frontend.submit(command);
    }

    @Override
    public Flux<R> submitAll(Publisher<? extends C> commands) {
        return CommandWindow.submitAll(commands, codecs, RaftNode.super::submitAll);
    }

    @Override
    public Mono<R> read(Q query, ReadMode mode) {
        return UserCodeGuard.around(runtime.meters().read(frontend.reads().read(query, mode)));
    }

    @Override
    public Flux<Change<R>> watch() {
        return UserCodeGuard.around(runtime.watches().watch());
    }

    @Override
    public Flux<Change<R>> watch(long fromIndex) {
        return UserCodeGuard.around(runtime.watches().watch(fromIndex));
    }

    @Override
    public Flux<Change<R>> watch(WatchPosition position) {
        return UserCodeGuard.around(runtime.watches().watch(position));
    }

    @Override
    public Flux<Change<R>> watch(String topic, long fromIndex) {
        return UserCodeGuard.around(RaftNode.super.watch(topic, fromIndex));
    }

    @Override
    public Flux<Change<R>> watch(String topic, WatchPosition position) {
        return UserCodeGuard.around(runtime.watches().watch(topic, position));
    }

    @Override
    public <T> Flux<T> failWhenStale(Flux<T> watch) {
        return UserCodeGuard.around(runtime.staleWatches().guard(SubscriberHooks.restoredFor(watch)));
    }

    @Override
    public RaftStatus status() {
        return runtime.publisher().status();
    }

    @Override
    public Flux<RaftStatus> statuses() {
        return UserCodeGuard.around(runtime.publisher().statuses());
    }

    @Override
    public Flux<RoleChange> roles() {
        return UserCodeGuard.around(runtime.publisher().roles());
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return UserCodeGuard.around(runtime.publisher().leaders());
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return UserCodeGuard.around(runtime.publisher().clusterIds());
    }

    @Override
    public Optional<ClusterIdentity> clusterIdentity() {
        return runtime.cluster();
    }

    @Override
    public String groupName() {
        return group;
    }

    @Override
    public Optional<Codecs<C, Q, R>> machineCodecs() {
        return Optional.of(codecs);
    }

    @Override
    public Optional<Members> knownMembers() {
        return Optional.of(control().loop().view().membership())
                .filter(known -> !known.voters().isEmpty())
                .map(MembershipRequests::members);
    }

    @Override
    public Health health() {
        return runtime.health();
    }

    @Override
    public List<ReportedProblem> reportedProblems() {
        return ReportedCause.among(Stream.concat(
                        control().diagnosis().problems().all().stream(), control().reporter().ofProcess().stream())
                .toList());
    }

    @Override
    public Optional<NodeMetrics> measure(NodeMetrics.Listener listener) {
        return Optional.of(runtime.measure(listener));
    }

    @Override
    public Disposable monitor(Supplier<Optional<String>> problem) {
        return failing.monitor(Objects.requireNonNull(problem, "problem"), false);
    }

    @Override
    public Diagnosis diagnosis() {
        return runtime.diagnosis();
    }

    @Override
    @Deprecated(since = "0.3")
    @SuppressWarnings("InlineMeSuggester")
    public Mono<Diagnosis> diagnose() {
        return admin().diagnose();
    }

    @Override
    public Mono<Members> targetMembers() {
        return UserCodeGuard.around(runtime.memberships().target());
    }

    @Override
    public RaftAdmin admin() {
        return runtime.admin();
    }

    @Override
    public Mono<Void> terminated() {
        return UserCodeGuard.around(runtime.terminated().onErrorMap(RaftException.class, StatusPublisher::ended));
    }

    @Override
    public Disposable delayCloseFor(Supplier<Mono<Void>> lastStep) {
        return closeHooks.add(lastStep);
    }

    @Override
    public Mono<Void> close() {
        return UserCodeGuard.around(closeHooks.before(runtime.close()));
    }
}
