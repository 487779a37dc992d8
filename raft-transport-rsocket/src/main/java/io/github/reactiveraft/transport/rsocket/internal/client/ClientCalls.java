package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.Change;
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
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.TraceContext;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.transport.rsocket.internal.client.RoutedCalls.Answer;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.github.reactiveraft.transport.rsocket.internal.wire.TraceMetadata;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The gateway of a remote client. It sends each request once, and chooses which commands and reads share a batch. */
public final class ClientCalls implements MemberReport.Source, ClientGateway {

    private final ClusterLinks links;
    private final ClientSettings settings;
    private final PinnedRequests requests;
    private final CallRouter leaderRoute;
    private final RoutedCalls calls;
    private final MembershipCalls membership;
    private final OperatorCalls operator;
    private final WatchCalls watches;
    private final RequestBatcher commands;
    private final RequestBatcher reads;
    private final @Nullable ReadBalancer balancer;

    public ClientCalls(ClusterLinks links, PinnedRequests requests, ClientSettings settings) {
        this.links = links;
        this.settings = settings;
        this.requests = requests;
        this.leaderRoute = links.tracker();
        this.calls = new RoutedCalls(links, requests);
        this.membership = new MembershipCalls(links, requests, calls);
        this.operator = new OperatorCalls(links, requests);
        this.watches = new WatchCalls(links, requests);
        this.commands = new RequestBatcher(
                new BatchSender(calls, requests, leaderRoute)::send,
                links.timers(),
                links.connections().busyGroupCount(),
                Mono.delay(RequestBatcher.MAX_HOLD, links.timers()),
                links.timers()::schedule);
        this.reads = batcher(leaderRoute);
        this.balancer = settings.readsFromFollowers()
                ? new ReadBalancer(links.tracker().members()::readers, this::batcher, links.timers())
                : null;
    }

    private RequestBatcher batcher(CallRouter route) {
        return new RequestBatcher(new BatchSender(calls, requests, route)::send, links.timers());
    }

    @Override
    public Mono<Long> openSession() {
        return Mono.defer(() -> calls.ask(ClientRequest.of(Operation.SESSION)))
                .map(Answer::data)
                .map(number -> number.length() == Long.BYTES ? number.buffer().getLong() : malformed(number));
    }

    private static long malformed(Bytes number) {
        throw new RaftException.Unavailable("A session's number has 8 bytes, not " + number.length());
    }

    /** Without an answer, the outcome is unknown. */
    @Override
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
        BatchItem item = new BatchItem(ticket, command);
        return links.connections()
                .serving(Mono.deferContextual(context ->
                        ticket != null && Batch.isBatchable(item) && !context.hasKey(TraceContext.class)
                                ? commands.send(item)
                                : calls.execute(
                                        leaderRoute,
                                        () -> requests.payload(
                                                new ClientRequest(Operation.SUBMIT, ticket, -1, command),
                                                TraceMetadata.encode(context)),
                                        (target, data) -> data)));
    }

    @Override
    public Mono<Bytes> read(Bytes query, ReadMode mode) {
        return links.connections()
                .serving(
                        mode instanceof ReadMode.Local local
                                ? local(query, local.token())
                                : linearizable(new BatchItem(null, query)));
    }

    private Mono<Bytes> local(Bytes query, ReadToken token) {
        return Mono.defer(() -> {
                    token.bindTo(settings.cluster(), settings.group());
                    return calls.ask(new ClientRequest(Operation.READ, null, token.index(), query));
                })
                .doOnNext(read -> token.advance(read.index()))
                .map(Answer::data)
                .onErrorMap(ClientErrors::ofRead);
    }

    private Mono<Bytes> linearizable(BatchItem request) {
        if (!Batch.isBatchable(request)) {
            return calls.ask(ClientRequest.of(request)).map(Answer::data).onErrorMap(ClientErrors::ofRead);
        }
        Mono<Bytes> byLeader = reads.send(request);
        return balancer == null
                ? byLeader
                : balancer.send(request).onErrorResume(CallRouter::isMemberFailure, failure -> byLeader);
    }

    @Override
    public Flux<Change<Bytes>> watch() {
        return watches.fromNow();
    }

    @Override
    public Flux<Change<Bytes>> watch(long fromIndex) {
        return watches.from(fromIndex);
    }

    @Override
    public Flux<Change<Bytes>> watch(WatchPosition position) {
        return watches.after(position);
    }

    @Override
    public Flux<TopicEvent<Bytes>> watch(String topic, WatchPosition position) {
        return watches.topic(topic, position);
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return links.tracker().leaders();
    }

    @Override
    public Mono<CommandVersions> commandVersions() {
        return operator.commandVersions();
    }

    @Override
    public Mono<Members> members() {
        return membership.members();
    }

    @Override
    public Flux<MemberStep> members(Members wanted) {
        return membership.change(wanted);
    }

    @Override
    public Flux<PlannedStep> plan(Members wanted) {
        return membership.plan(wanted);
    }

    @Override
    public Mono<List<MemberStatus>> cluster() {
        return membership.cluster();
    }

    @Override
    public Mono<Diagnosis> diagnose() {
        return membership.diagnose();
    }

    @Override
    public Mono<NodeId> transferLeadership(@Nullable NodeId voter) {
        return operator.transfer(voter);
    }

    @Override
    public Mono<Long> snapshot(@Nullable NodeId member) {
        return operator.snapshot(member);
    }

    @Override
    public Flux<Bytes> backup(@Nullable NodeId member) {
        return operator.backup(ClientRequest.Operation.BACKUP, member);
    }

    @Override
    public Flux<Bytes> unsafeLocalBackup(NodeId member) {
        return operator.backup(ClientRequest.Operation.LOCAL_BACKUP, member);
    }

    @Override
    public Mono<Erasure> erase(NodeId member) {
        return operator.erase(member);
    }

    @Override
    public Mono<List<MemberReport>> reports(@Nullable NodeId through) {
        return operator.reports(through);
    }
}
