package io.github.reactiveraft.core.runtime.internal.node;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.NamedCodec;
import io.github.reactiveraft.api.session.PayloadCodec;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.admin.OperatorRequests;
import io.github.reactiveraft.core.runtime.internal.admin.OperatorRequests.Caller;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.diagnosis.NodeDiagnosis;
import io.github.reactiveraft.core.runtime.internal.group.BatchRoom;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.member.MembershipRequests;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeMeters;
import io.github.reactiveraft.core.runtime.internal.peer.MemberStatusCollector;
import io.github.reactiveraft.core.runtime.internal.watch.StaleWatchGuard;
import io.github.reactiveraft.core.runtime.internal.watch.WatchRegistry;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The node as clients in other processes see it: all values are encoded, and each client has its own session. */
public final class NodeClientGateway<C, Q, R> implements ClientGateway, MemberReport.Source, RoomCheck {

    private final NamedCodec<Q> queryCodec;
    private final NamedCodec<R> resultCodec;
    private final ClientFrontend<C, Q, R> frontend;
    private final WatchRegistry<R> watches;
    private final StaleWatchGuard staleWatches;
    private final StatusPublisher publisher;
    private final PayloadCodec payloads;
    private final MembershipRequests memberships;
    private final MemberStatusCollector survey;
    private final NodeDiagnosis diagnosis;
    private final Reporter reporter;
    private final OperatorRequests operators;
    private final OptionalLong groupNumber;
    private final NodeMeters meters;
    private final HeapAccount heap;
    private final boolean mayBeService;
    private final Sinks.Many<Membership> knownMembers = Sinks.many().replay().latest();

    NodeClientGateway(
            StateMachine<C, Q, R> machine,
            ClientFrontend<C, Q, R> frontend,
            WatchRegistry<R> watches,
            StatusPublisher publisher,
            GroupContext group,
            NodeMeters meters,
            MembershipRequests memberships,
            MemberStatusCollector survey,
            NodeDiagnosis diagnosis,
            Reporter reporter,
            OperatorRequests operators,
            LongSupplier applyLag) {
        this.queryCodec = NamedCodec.queries(machine);
        this.resultCodec = NamedCodec.results(machine);
        this.frontend = frontend;
        this.watches = watches;
        this.publisher = publisher;
        this.staleWatches = new StaleWatchGuard(group, publisher, applyLag);
        this.payloads = new PayloadCodec(group.settings().limits().entryBytes());
        this.memberships = memberships.once();
        this.survey = survey;
        this.diagnosis = diagnosis;
        this.reporter = reporter;
        this.operators = operators;
        this.groupNumber = group.host().groupNumber();
        this.meters = meters;
        this.heap = group.heap();
        this.mayBeService = machine.leaderExecution().isPresent();
    }

    /** Only a service has commands that need an admin. Those of other state machines may be any bytes. */
    @Override
    public boolean needsAdmin(Bytes command) {
        return mayBeService && ClientGateway.super.needsAdmin(command);
    }

    @Override
    public void requireRoomForCommand(byte[] start, int length) {
        frontend.requireRoom(start, length);
    }

    @Override
    public void requireRoomForQuery(int length) {
        frontend.reads().requireRoom(length);
    }

    StaleWatchGuard staleWatches() {
        return staleWatches;
    }

    @Override
    public Mono<Long> openSession() {
        return UserCodeGuard.around(Mono.defer(frontend::openSession));
    }

    @Override
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
        return UserCodeGuard.around(Mono.defer(() -> frontend.submit(ticket, command)));
    }

    @Override
    public Mono<Bytes> read(Bytes query, ReadMode mode) {
        try {
            requireRoomForQuery(query.length());
        } catch (RaftException.Rejected tooLarge) {
            return Mono.error(tooLarge);
        }
        return UserCodeGuard.around(meters.read(
                        Mono.defer(() -> frontend.reads().readOnce(payloads.decode(queryCodec, query), mode)))
                .map(answer -> payloads.encode(resultCodec, answer)));
    }

    @Override
    public Mono<List<BatchOutcome>> batch(List<BatchItem> items) {
        Mono<List<BatchOutcome>> oneByOne = Mono.defer(() -> oneByOne(items));
        return UserCodeGuard.around(Mono.defer(() -> asOne(items)).switchIfEmpty(oneByOne));
    }

    private Mono<List<BatchOutcome>> oneByOne(List<BatchItem> items) {
        return new BatchRoom(heap)
                .oneByOne(
                        items,
                        item -> item.ticket() == null
                                ? read(item.payload(), ReadMode.LINEARIZABLE)
                                : submit(item.ticket(), item.payload()));
    }

    /** Empty if the items cannot be handled as one request. */
    private Mono<List<BatchOutcome>> asOne(List<BatchItem> items) {
        int readCount = 0;
        for (BatchItem item : items) {
            readCount += item.ticket() == null ? 1 : 0;
        }
        if (readCount == 0) {
            return frontend.submitBatch(items);
        }
        return readCount == items.size() ? meters.read(frontend.reads().readBatch(items)) : Mono.empty();
    }

    @Override
    public long acknowledgedIndex() {
        return frontend.acknowledgedIndex();
    }

    @Override
    public Flux<Change<Bytes>> watch() {
        return watched(watches.watch().map(this::encoded));
    }

    @Override
    public Flux<Change<Bytes>> watch(long fromIndex) {
        return watched(watches.watch(fromIndex).map(this::encoded));
    }

    @Override
    public Flux<Change<Bytes>> watch(WatchPosition position) {
        return watched(watches.watch(position).map(this::encoded));
    }

    @Override
    public Flux<TopicEvent<Bytes>> watch(String topic, WatchPosition position) {
        return watched(watches.watchWithBookmarks(topic, position).map(event -> event.map(this::encoded)));
    }

    private <T> Flux<T> watched(Flux<T> watch) {
        return UserCodeGuard.around(staleWatches.guard(watch));
    }

    private Change<Bytes> encoded(Change<R> change) {
        try {
            return new Change<>(change.index(), payloads.encode(resultCodec, change.value()), change.position());
        } catch (RaftException.Rejected unsendable) {
            throw new RaftException.Rejected(
                    unsendable.getMessage() + ", for a change at index " + change.index(), unsendable.getCause());
        }
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return UserCodeGuard.around(publisher.leaders());
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return UserCodeGuard.around(publisher.clusterIds());
    }

    @Override
    public Optional<ClusterIdentity> clusterIdentity() {
        return publisher.clusterIdentity();
    }

    @Override
    public OptionalLong groupNumber() {
        return groupNumber;
    }

    @Override
    public boolean isBootstrapping() {
        return publisher.isBootstrapping();
    }

    @Override
    public Mono<CommandVersions> commandVersions() {
        return UserCodeGuard.around(memberships.commandVersions());
    }

    @Override
    public Mono<Members> members() {
        return UserCodeGuard.around(memberships.current());
    }

    @Override
    public Flux<MemberStep> members(Members wanted) {
        // Failures are passed on as they are: the client tries another member, and marks them itself if it gives up.
        return UserCodeGuard.around(memberships.change(wanted, failure -> failure));
    }

    @Override
    public Flux<PlannedStep> plan(Members wanted) {
        return UserCodeGuard.around(memberships.plan(wanted));
    }

    @Override
    public Mono<List<MemberStatus>> cluster() {
        return UserCodeGuard.around(Mono.defer(survey::ask));
    }

    @Override
    public Mono<List<MemberReport>> reports(@Nullable NodeId through) {
        return UserCodeGuard.around(Mono.defer(reporter::ofAllMembers));
    }

    @Override
    public Mono<Diagnosis> diagnose() {
        return UserCodeGuard.around(Mono.fromSupplier(diagnosis::diagnose));
    }

    @Override
    public Mono<NodeId> transferLeadership(@Nullable NodeId voter) {
        return UserCodeGuard.around(operators.transfer(voter, Caller.REMOTE));
    }

    @Override
    public Mono<Long> snapshot(@Nullable NodeId member) {
        return UserCodeGuard.around(operators.snapshot(member, Caller.REMOTE));
    }

    @Override
    public Flux<Bytes> backup(@Nullable NodeId member) {
        return UserCodeGuard.around(operators.backup(member, Caller.REMOTE));
    }

    @Override
    public Flux<Bytes> unsafeLocalBackup(NodeId member) {
        return UserCodeGuard.around(operators.localBackup(member));
    }

    @Override
    public Mono<Erasure> erase(NodeId member) {
        return UserCodeGuard.around(operators.erase(member, Caller.REMOTE));
    }

    /** Ends with the node, as its leaders do. */
    @Override
    public Flux<Members> knownMembers() {
        return UserCodeGuard.around(knownMembers
                .asFlux()
                .map(MembershipRequests::members)
                .onBackpressureLatest()
                .takeUntilOther(publisher.leaders().ignoreElements()));
    }

    /** The membership has changed, and the transport knows the addresses; on the loop only. */
    void located(RaftView view) {
        if (!view.membership().voters().isEmpty()) {
            knownMembers.emitNext(view.membership(), FAIL_FAST);
        }
    }
}
