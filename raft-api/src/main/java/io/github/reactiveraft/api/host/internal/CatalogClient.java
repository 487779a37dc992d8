package io.github.reactiveraft.api.host.internal;

import static io.github.reactiveraft.api.host.internal.CatalogCalls.LEADER_TIMEOUT;
import static io.github.reactiveraft.api.host.internal.CatalogCalls.POLL_INTERVAL;
import static io.github.reactiveraft.api.host.internal.CatalogCalls.PROGRESS_TIMEOUT;
import static io.github.reactiveraft.api.host.internal.CatalogCalls.count;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.CloseHooks;
import io.github.reactiveraft.api.session.GatewayClient;
import io.github.reactiveraft.api.session.LastCommand;
import io.github.reactiveraft.api.session.UnfinishedChange;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.GroupConnector;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** The client of a cluster of hosts, over any transport. Operators' calls are commands and queries of the catalog. */
public final class CatalogClient implements HostClient, HostAdmin {

    private final GroupConnector connector;
    private final Mono<RaftClient<String, String, String>> client;
    private final CatalogCalls catalog;
    private final GroupChanges groups;
    private final CloseHooks closeHooks;

    /** Connects at once, and so keeps to the cluster that it finds now. */
    public CatalogClient(GroupConnector connector) {
        this(connector, Mono.just(connect(connector)));
    }

    private CatalogClient(GroupConnector connector, Mono<RaftClient<String, String, String>> client) {
        this.connector = connector;
        this.client = client;
        this.closeHooks = new CloseHooks(connector.timers());
        this.catalog = new CatalogCalls(client, connector.timers());
        this.groups = new GroupChanges(catalog, connector.timers());
    }

    /** Has no connection to keep alive until it is first used. */
    public static CatalogClient lazy(GroupConnector connector) {
        return new CatalogClient(
                connector, Mono.fromSupplier(() -> connect(connector)).cache());
    }

    private static RaftClient<String, String, String> connect(GroupConnector connector) {
        return connector.connect(CATALOG_GROUP, new CatalogCodecs());
    }

    @Override
    public <C, Q, R> RaftClient<C, Q, R> group(String name, Codecs<C, Q, R> codecs) {
        RaftClient<C, Q, R> group = connector.connect(name, codecs);
        if (group instanceof GatewayClient<C, Q, R> gateway) {
            gateway.closeHooks().belongTo(closeHooks);
        }
        return group;
    }

    @Override
    public HostAdmin admin() {
        return this;
    }

    @Override
    public Mono<Void> close() {
        return afterHandOvers(Mono.defer(connector::close));
    }

    /** Ends the session of the operator's calls; see {@link LastCommand}. A command without lines changes nothing. */
    public Mono<Void> endSession() {
        return client.flatMap(open -> LastCommand.send(open, "", connector.timers()));
    }

    /** Closes something when the workers of all groups have handed over. */
    public Mono<Void> afterHandOvers(Mono<Void> close) {
        return UserCodeGuard.around(closeHooks.before(close));
    }

    @Override
    public Mono<Placement> placement() {
        return UserCodeGuard.around(catalog.read("")
                .onErrorComplete(RaftException.Unavailable.class)
                .take(LEADER_TIMEOUT, connector.timers())
                .switchIfEmpty(catalog.local("")));
    }

    @Override
    public Mono<Void> createGroup(GroupSpec spec) {
        return UserCodeGuard.around(groups.create(spec));
    }

    @Override
    public Mono<Void> deleteGroup(String name) {
        return UserCodeGuard.around(groups.delete(name));
    }

    @Override
    public Flux<Placement> moveGroup(GroupSpec spec) {
        return UserCodeGuard.around(groups.move(spec));
    }

    @Override
    public Mono<Void> unsafeReplaceGroup(String group, NodeId importHost) {
        return UserCodeGuard.around(groups.unsafeReplace(group, importHost));
    }

    @Override
    public Mono<Void> restartGroup(String name) {
        return UserCodeGuard.around(Mono.defer(() -> catalog.submit("restart", GroupSpec.requireName("group", name))));
    }

    @Override
    public Flux<Placement> addHost(NodeId host, String address) {
        Mono<Void> attempt = client.flatMap(open -> open.admin().members())
                .flatMap(now -> now.voters().contains(host) || now.learners().contains(host)
                        ? requireAddress(now, host, address).then(cancelDrain(host))
                        : client.flatMapMany(open -> open.admin()
                                        .changeMembers(
                                                now.withLearner(host.value()).at(host.value(), address)))
                                .then());
        return UserCodeGuard.around(throughOtherChanges(attempt)
                .thenMany(catalog.progress(now -> now.isBalanced()
                        || ((PlacementReport) now).isSettled()
                        || hasJoinedWithoutBalancing(now, host))));
    }

    /** Repeats a change of the members while others come between. An earlier attempt may have had its effect. */
    private Mono<Void> throughOtherChanges(Mono<Void> attempt) {
        return Mono.defer(() -> {
            AtomicBoolean mayHaveChanged = new AtomicBoolean();
            return attempt.doOnError(
                            RaftException.class,
                            failure -> mayHaveChanged.compareAndSet(false, !failure.isDefinitelyNotDone()))
                    .retryWhen(Retry.fixedDelay(PROGRESS_TIMEOUT.dividedBy(POLL_INTERVAL), POLL_INTERVAL)
                            .scheduler(connector.timers())
                            .filter(FailureReason.CONCURRENT_CHANGE::isReasonOf)
                            .onRetryExhaustedThrow((spec, last) -> last.failure()))
                    .onErrorMap(failure -> mayHaveChanged.get(), UnfinishedChange::markEvenRefusal);
        });
    }

    private static boolean hasJoinedWithoutBalancing(Placement now, NodeId host) {
        HostStatus added = now.hosts().get(host);
        return added != null
                && added.isUp()
                && !added.kinds().isEmpty()
                && (now.isBalancingPaused()
                        || count(
                                        now.hosts().values(),
                                        other -> !other.isUp()
                                                && !other.isDraining()
                                                && !other.kinds().isEmpty())
                                > 0);
    }

    private static Mono<Void> requireAddress(Members now, NodeId host, String address) {
        String known = now.addresses().getOrDefault(host, address);
        return known.equals(address)
                ? Mono.empty()
                : Mono.error(new RaftException.Rejected(
                        host + " is a host already, at " + known + ": give the new one another name", null));
    }

    @Override
    public Flux<Placement> drainHost(NodeId host) {
        return UserCodeGuard.around(requireHost(host)
                .then(catalog.submit("drain", host))
                .thenMany(catalog.progress(now -> {
                    HostStatus status = now.hosts().get(host);
                    if (status != null && !status.isDraining()) {
                        throw FailureReason.CONCURRENT_CHANGE.attachTo(
                                new RaftException.Rejected("The drain of " + host + " was cancelled", null));
                    }
                    return status == null || (status.replicaCount() == 0 && !status.isCatalogVoter());
                })));
    }

    @Override
    public Mono<Void> cancelDrain(NodeId host) {
        return UserCodeGuard.around(requireHost(host).then(catalog.submit("undrain", host)));
    }

    private Mono<Void> requireHost(NodeId host) {
        return catalog.read(CATALOG_GROUP)
                .filter(now -> !now.hosts().containsKey(host))
                .flatMap(now -> Mono.error(new RaftException.Rejected(
                        "There is no host " + host + ": name one of "
                                + now.hosts().keySet(),
                        null)));
    }

    @Override
    public Mono<Void> removeHost(NodeId host) {
        return UserCodeGuard.around(catalog.read(CATALOG_GROUP)
                .filter(now -> now.hosts().containsKey(host))
                .flatMap(before -> catalog.submit("remove", host)
                        .then(catalog.await(CATALOG_GROUP, now -> now.hosts().containsKey(host) ? 1 : 0))));
    }

    @Override
    public Mono<Void> pauseBalancing() {
        return UserCodeGuard.around(catalog.submit("pause", true));
    }

    @Override
    public Mono<Void> resumeBalancing() {
        return UserCodeGuard.around(catalog.submit("pause", false));
    }

    @Override
    public Flux<Placement> awaitBalance() {
        return UserCodeGuard.around(catalog.placementsUntil(Placement::isBalanced));
    }
}
