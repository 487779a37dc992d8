package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.ReportedProblem;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.host.internal.CatalogClient;
import io.github.reactiveraft.api.host.internal.ReportedCause;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.HostHandler;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogCopy;
import io.github.reactiveraft.core.host.internal.catalog.CatalogMachine;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.plan.Placements;
import io.github.reactiveraft.core.host.internal.replica.ElectionLimit;
import io.github.reactiveraft.core.host.internal.replica.HostBudgets;
import io.github.reactiveraft.core.host.internal.replica.HostHeaps;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.OneWayPeers;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.storage.internal.journal.HostJournal;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A running host. It wires the parts together, and drives them from the loop of the catalog's group. */
public final class HostRuntime implements RaftHost {

    private final HostParts parts;
    private final RunningNode<String, String, String> node;
    private final CatalogMachine machine;
    private final RaftLoop catalogLoop;
    private final HostLoop loop;
    private final HostBudgets budgets;
    private final HostHeaps heaps;
    private final Replicas replicas;
    private final HostHeartbeats heartbeats;
    private final CatalogSync sync;
    private final Adoption adoption;
    private final HostReadiness readiness;
    private final HostProblems problems;
    private final SyncSchedule schedule;
    private final HostErasure erasure;
    private final CatalogClient client;
    private final Succession succession;
    private final Sinks.Many<ClusterView> views = Sinks.many().replay().latest();
    private final Disposable.Swap subscription = Disposables.swap();
    private volatile ClusterView view = ClusterView.EMPTY;
    private Catalog copy;

    private HostRuntime(
            HostParts parts, RunningNode<String, String, String> node, CatalogMachine machine, StoredGroups found) {
        this.parts = parts;
        this.node = node;
        this.machine = machine;
        this.copy = found.copy();
        GroupContext context = node.control().context();
        catalogLoop = node.control().loop();
        Optional.ofNullable(parts.journal())
                .ifPresent(
                        journal -> journal.belongTo(catalogLoop.view().binding().directory()));
        loop = new HostLoop(parts, context.loop());
        budgets = new HostBudgets(parts.memoryBytes(), context.heap().process(), context.loop());
        heaps = new HostHeaps(parts.self(), context.heap().process());
        succession = node.control().succession();
        OneWayPeers oneWay = new OneWayPeers();
        replicas = new Replicas(
                parts,
                loop,
                budgets,
                heaps,
                new HostedReplica.Shared(oneWay, context.speed(), succession, this::erase),
                found.groups());
        heartbeats = new HostHeartbeats(
                parts, loop, replicas.running(), heaps, oneWay, context.random().nextLong(1, Long.MAX_VALUE / 2));
        sync = new CatalogSync(parts, loop, node, machine::catalog, found.recovered());
        adoption = new Adoption(parts, loop, replicas);
        readiness = new HostReadiness(parts, loop, node, sync, replicas);
        problems = new HostProblems(parts, node, replicas, readiness, adoption);
        schedule = new SyncSchedule(parts, loop, replicas, readiness);
        erasure = new HostErasure(parts, loop, replicas.slots(), machine::catalog, adoption);
        node.control()
                .reporter()
                .include(
                        () -> replicas.allRouted().stream()
                                .map(replica -> replica.control().reporter())
                                .toList(),
                        problems::own);
        client = CatalogClient.lazy(parts.transport().connector(parts.settings()));
    }

    /**
     * Runs a host around its started replica of the catalog, which it closes if this fails or is cancelled.
     *
     * @param onEnd runs when that replica has ended, and so all others
     */
    public static Mono<RaftHost> start(
            HostParts parts,
            RunningNode<String, String, String> node,
            CatalogMachine machine,
            CatalogTransport transport,
            Runnable onEnd) {
        node.terminated().onErrorComplete().doOnTerminate(onEnd).subscribe();
        Mono<RaftHost> started = new IoLane(parts.io())
                .call(() -> StoredGroups.in(parts.storage()))
                .flatMap(found -> node.control().loop().call(() -> {
                    HostRuntime host = new HostRuntime(parts, node, machine, found);
                    host.subscription.update(
                            host.loop.run(host::tick, host.catalogLoop::fail).subscribe());
                    transport.attach(host);
                    host.synchronize();
                    return host;
                }));
        return Mono.usingWhen(
                        Mono.just(node),
                        open -> started,
                        open -> Mono.empty(),
                        (open, failure) -> open.close(),
                        RaftNode::close)
                .onErrorMap(
                        UncheckedIOException.class,
                        failure -> new RaftException.Fatal(
                                parts.self() + " cannot list its groups: " + failure.getCause(), failure));
    }

    private Catalog catalog() {
        return sync.isCurrent() ? machine.catalog() : copy;
    }

    /** Whether the catalog's members no longer include this host with this directory; from any thread. */
    private boolean isRemoved() {
        return node.status().problem().isPresent()
                && !node.status().hasEnded()
                && node.clusterIdentity().isPresent();
    }

    private void tick() {
        boolean areIdle = heartbeats.tick(catalogLoop.view());
        parts.levels()
                .update(
                        catalogLoop.view().membership().members().keySet(),
                        node.control().reporter().versionInForce(),
                        catalog().adopted().isPresent());
        boolean hasNews = catalog().version() != view.catalog().version();
        if (hasNews || !readiness.hasCaughtUp() || replicas.isStarting() || !areIdle) {
            schedule.awake();
            budgets.divide(replicas.running().all());
            ElectionLimit.apply(replicas.running().all(), view);
            heaps.measure(replicas.running().all());
            heartbeats.publishHeap();
        }
        if (hasNews || schedule.isDue(catalog(), node.status().storage().isWritable() && !isRemoved())) {
            synchronize();
        }
        publishView();
        heaps.grant(replicas.running().all(), view);
        if (sync.isCurrent() && node.status().role() == Role.LEADER) {
            heartbeats.order(sync.plan(view));
        }
    }

    private void synchronize() {
        Catalog catalog = catalog();
        replicas.removed(isRemoved());
        replicas.reconcile(catalog, sync.isCurrent());
        readiness.reconciled(copy);
        HostReport own = replicas.report(readiness.isSettled(), node.status().storage());
        heaps.measure(replicas.running().all());
        heartbeats.publish(own);
        schedule.reported(own);
        publishView();
        if (!readiness.hasCaughtUp()) {
            readiness.checkStart(view);
        }
        if (!node.status().hasEnded() && !adoption.proceed(node, machine.catalog())) {
            sync.follow(replicas.running().all(), view);
            if (catalog.version() != copy.version()) {
                loop.attempt(
                        "copy the catalog",
                        node.control()
                                .storage()
                                .runOnIo(() -> new CatalogCopy(parts.storage().catalogCopy()).write(catalog))
                                .publishOn(loop.scheduler())
                                .then(Mono.fromRunnable(() -> copy = catalog)));
            }
        }
    }

    private void publishView() {
        ClusterView latest = new ClusterView(
                catalog(),
                catalogLoop.view().membership(),
                heartbeats.reports(),
                succession.avoided(),
                parts.levels().limitsPreferences());
        if (!latest.equals(view)) {
            view = latest;
            views.emitNext(latest, Sinks.EmitFailureHandler.FAIL_FAST);
        }
    }

    /** For a query, and so with all that the catalog has applied. */
    String describe(String name) {
        Catalog applied = machine.catalog();
        Catalog latest = sync.isCurrent() || applied.version() >= copy.version() ? applied : copy;
        RaftView own = catalogLoop.view();
        Membership members =
                own.leader() == null ? own.membership() : own.memberships().at(own.commitIndex());
        return Placements.of(
                        new ClusterView(
                                latest,
                                members,
                                heartbeats.reports(),
                                succession.avoidedForLong(),
                                parts.levels().limitsPreferences()),
                        id(),
                        name)
                .encode();
    }

    /** Adds the leftovers of former replicas to the catalog's erasure; on the host's loop. */
    Mono<Erasure> erase(Erasure ofCatalog) {
        return erasure.ofFormerReplicas().map(leftovers -> HostErasure.extended(ofCatalog, leftovers));
    }

    private Mono<Erasure> erase(HostedReplica replica, Erasure own) {
        return onLoop(() -> new GroupErasure(erasure, catalogLoop::view, sync, heartbeats, replica).complete(own));
    }

    Mono<RaftResponse> answer(ErasureMessages.Request request) {
        return ifOwn(
                request.cluster(),
                ForwardedAnswers.answer(
                        onLoop(() -> erasure.ofGroup(request.group())).map(ErasureMessages::encode)));
    }

    Mono<RaftResponse> answer(NodeId host, HeartbeatCodec.Request request) {
        return ifOwn(
                request.cluster(),
                Mono.create(sink -> catalogLoop.execute(() -> sink.success(heartbeats.answer(host, request)))));
    }

    private Mono<RaftResponse> ifOwn(ClusterId cluster, Mono<RaftResponse> answer) {
        return node.clusterIdentity().filter(own -> own.id().equals(cluster)).isPresent()
                ? answer
                : Mono.just(new Refused(Refused.Reason.CLUSTER, id() + " does not belong to cluster " + cluster));
    }

    private <T> Mono<T> onLoop(Supplier<Mono<T>> work) {
        return catalogLoop.call(work).flatMap(begun -> begun);
    }

    void gone(Sender host) {
        catalogLoop.execute(() -> {
            if (catalogLoop.view().hasMet(host)) {
                ElectionLimit.replace(host.node(), replicas.running().all());
            }
        });
    }

    HostHandler.@Nullable Route route(String group) {
        HostedReplica replica = replicas.routed(group);
        return replica == null ? null : replica.transport().route();
    }

    ClientGateway clients(String name) {
        if (!readiness.trustsCatalog() || isRemoved()) {
            throw new RaftException.Unavailable(
                    id() + " is starting or was removed, so its list of groups may be outdated: ask another host");
        }
        return GroupGateways.of(name, id(), view, views.asFlux(), replicas);
    }

    /** After the catalog's replica has stopped, and before the transport does. */
    Mono<Void> stop() {
        return Mono.<Mono<Void>>create(sink -> catalogLoop.execute(() -> sink.success(replicas.close())))
                .flatMap(closed -> closed)
                .then(Mono.justOrEmpty(parts.journal()).flatMap(HostJournal::close))
                .doOnTerminate(() -> {
                    subscription.dispose();
                    views.tryEmitComplete();
                })
                .then(client.close());
    }

    @Override
    public NodeId id() {
        return parts.self();
    }

    @Override
    public <C, Q, R> RaftClient<C, Q, R> group(String name, Codecs<C, Q, R> codecs) {
        return client.group(name, codecs);
    }

    @Override
    public HostAdmin admin() {
        return client.admin();
    }

    @Override
    public Placement placement() {
        ClusterView known = view;
        return Placements.of(
                new ClusterView(
                        known.catalog(),
                        known.members(),
                        known.reports(),
                        succession.avoidedForLong(),
                        known.limitsPreferences()),
                id(),
                "");
    }

    @Override
    public Optional<LocalReplica> replica(String group) {
        return Optional.ofNullable(view.catalog().groups().get(group))
                .map(known -> replicas.routed(known.id().toString()));
    }

    @Override
    public Flux<LocalReplica> replicas() {
        return UserCodeGuard.around(catalogLoop
                .call(replicas::started)
                .onErrorComplete(RaftException.Unavailable.class)
                .flatMapMany(all -> all));
    }

    @Override
    public Health health() {
        return problems.health(view);
    }

    @Override
    public List<ReportedProblem> reportedProblems() {
        return ReportedCause.among(problems.all(view));
    }

    /** Each replica has the task too, so that its diagnosis and its meters show it. */
    @Override
    public Disposable monitor(Supplier<Optional<String>> problem) {
        Objects.requireNonNull(problem, "problem");
        return replicas()
                .ofType(HostedReplica.class)
                .<RunningNode<?, ?, ?>>map(HostedReplica::node)
                .startWith(List.of(node))
                .flatMap(
                        one -> Mono.using(
                                () -> one.control().context().failing().monitor(problem, true),
                                task -> one.terminated().onErrorComplete(),
                                Disposable::dispose),
                        Integer.MAX_VALUE)
                .subscribe();
    }

    @Override
    public Mono<Void> terminated() {
        return node.terminated();
    }

    @Override
    public Mono<Void> close() {
        return client.afterHandOvers(node.close());
    }
}
