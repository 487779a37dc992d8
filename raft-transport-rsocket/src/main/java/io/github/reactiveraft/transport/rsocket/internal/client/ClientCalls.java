package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.TraceContext;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.TakeUntil;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.TraceMetadata;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.rsocket.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends each request once, to the member that its route names, and knows what a missing answer means. */
public final class ClientCalls implements ClientGateway {

    private final ClusterLinks links;
    private final ClientSettings settings;
    private final PinnedRequests requests;
    private final CallRouter leaderRoute;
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
        this.operator = new OperatorCalls(links, requests);
        this.watches = new WatchCalls(links, requests);
        this.commands = batcher(leaderRoute);
        this.reads = batcher(leaderRoute);
        this.balancer = settings.readsFromFollowers()
                ? new ReadBalancer(links.tracker().members()::readers, this::batcher, links.timers())
                : null;
    }

    private RequestBatcher batcher(CallRouter route) {
        return new RequestBatcher((batcher, items) -> send(route, batcher, items));
    }

    @Override
    public Mono<Long> openSession() {
        return Mono.defer(() -> ask(ClientRequest.of(Operation.SESSION)))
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
                                : ask(
                                        leaderRoute,
                                        () -> requests.payload(
                                                new ClientRequest(Operation.SUBMIT, ticket, -1, command),
                                                TraceMetadata.encode(context)),
                                        (target, payload) -> answer(payload).data())));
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
                    return ask(new ClientRequest(Operation.READ, null, token.index(), query));
                })
                .doOnNext(read -> token.advance(read.index()))
                .map(Answer::data)
                .onErrorMap(ClientErrors::ofRead);
    }

    private Mono<Bytes> linearizable(BatchItem request) {
        if (!Batch.isBatchable(request)) {
            return ask(ClientRequest.of(request)).map(Answer::data).onErrorMap(ClientErrors::ofRead);
        }
        Mono<Bytes> byLeader = reads.send(request);
        return balancer == null
                ? byLeader
                : balancer.send(request).onErrorResume(ClientCalls::isMemberFailure, failure -> byLeader);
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
        return question(ClientRequest.of(Operation.MEMBERS), MembersTextCodec::members);
    }

    @Override
    public Flux<PlannedStep> plan(Members wanted) {
        return Mono.fromSupplier(() -> ClientRequest.of(Operation.PLAN, encoded(wanted)))
                .flatMap(request -> question(request, MembersTextCodec::plan))
                .flatMapIterable(steps -> steps);
    }

    @Override
    public Mono<List<MemberStatus>> cluster() {
        return aboutCluster(MembersTextCodec::statuses);
    }

    @Override
    public Mono<Diagnosis> diagnose() {
        return aboutCluster(MembersTextCodec::diagnosis);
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

    /**
     * Every node answers this, so without a leader the client picks the one that knows most. That may be a non-member
     * without the cluster's id, so the request to it is not pinned.
     */
    private <T> Mono<T> aboutCluster(Function<String, T> reader) {
        ClientRequest request = ClientRequest.of(Operation.CLUSTER);
        Mono<Answer> ofBest = links.binding()
                .bestInformed()
                .flatMap(best -> ask(
                        CallRouter.to(Endpoint.toReach(best.address())),
                        () -> best.isMember() ? requests.payload(request) : request.payload(requests.prefix()),
                        (target, payload) -> answer(payload)));
        Mono<Answer> answer = Mono.defer(() -> links.tracker().hasLeader() ? Mono.empty() : ofBest);
        return question(request, answer.switchIfEmpty(ask(request)), reader);
    }

    private <T> Mono<T> question(ClientRequest request, Function<String, T> reader) {
        return question(request, ask(request), reader);
    }

    /** It can be asked again, so a missing or unreadable answer is no different from a member that does not serve. */
    private <T> Mono<T> question(ClientRequest request, Mono<Answer> asked, Function<String, T> reader) {
        return asked.map(answer -> reader.apply(MembersTextCodec.text(answer.data())))
                .onErrorMap(failure -> questionFailure(request, failure));
    }

    private RaftException questionFailure(ClientRequest request, Throwable failure) {
        if (failure instanceof RaftException.Rejected refused) {
            return ClientErrors.withAdvice(refused, requests.prefix(), request.operation());
        }
        return failure instanceof RaftException known && known.isDefinitelyNotDone()
                ? known
                : new RaftException.Unavailable("No answer about the members: " + failure.getMessage());
    }

    private static Bytes encoded(Members wanted) {
        try {
            return MembersTextCodec.bytes(MembersTextCodec.of(wanted));
        } catch (IllegalArgumentException invalid) {
            throw new RaftException.Rejected(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    /** Ends when there is another leader: a member that was removed knows nothing of the change any more. */
    @Override
    public Flux<MemberStep> members(Members wanted) {
        return requests.pin().stream(Flux.defer(() -> {
            ClientRequest request = ClientRequest.of(Operation.MEMBERS, encoded(wanted));
            CallRouter.Target asked = leaderRoute.target();
            Endpoint target = asked.endpoint();
            Flux<MemberStep> steps = links.connection(target)
                    .flatMapMany(open -> open.socket()
                            .requestStream(requests.payload(request))
                            .mapNotNull(ClientCalls::step));
            return TakeUntil.other(steps, asked.replaced().then(Mono.error(() -> replaced(target))))
                    .onErrorMap(failure -> questionFailure(request, requests.failure(target, failure)))
                    // A refusal is about the members, not a failure of the one that answers.
                    .doOnError(RaftException.Unavailable.class, failure -> leaderRoute.reportFailure(target));
        }));
    }

    private static RaftException replaced(Endpoint target) {
        return new RaftException.Unavailable(target + " leads no more");
    }

    private static @Nullable MemberStep step(Payload payload) {
        try {
            return MembersTextCodec.step(payload.getDataUtf8());
        } finally {
            payload.release();
        }
    }

    /** @param index the number in the metadata, 0 if there is none */
    private record Answer(Bytes data, long index) {}

    private Mono<Answer> ask(ClientRequest request) {
        return ask(leaderRoute, request);
    }

    private Mono<Answer> ask(CallRouter route, ClientRequest request) {
        return ask(route, () -> requests.payload(request), (target, payload) -> answer(payload));
    }

    /**
     * RSocket must hand the payload directly to the function that reads and releases it: an operator in between would
     * drop it if the caller cancels.
     */
    private <T> Mono<T> ask(CallRouter route, Supplier<Payload> request, BiFunction<Endpoint, Payload, T> reader) {
        return requests.pin().call(Mono.defer(() -> {
            CallRouter.Target asked = route.target();
            Endpoint target = asked.endpoint();
            return links.connection(target)
                    .flatMap(
                            open -> open.socket().requestResponse(request.get()).map(payload -> {
                                open.answered();
                                return reader.apply(target, payload);
                            }))
                    .takeUntilOther(asked.replaced())
                    .switchIfEmpty(Mono.error(() -> new RaftException.OutcomeUnknown(target + " sent no answer", null)))
                    .onErrorMap(failure -> requests.failure(target, failure))
                    .doOnError(failure -> reportFailure(route, target, failure));
        }));
    }

    /** Sends a batch; a single item goes as an ordinary request. */
    private Mono<Void> send(CallRouter route, RequestBatcher batcher, List<RequestBatcher.Item> items) {
        if (items.size() == 1) {
            return sendAlone(route, items.get(0));
        }
        List<BatchItem> batch = items.stream().map(RequestBatcher.Item::request).toList();
        return ask(route, () -> requests.batch(batch), (target, payload) -> batchAnswer(items.size(), target, payload))
                .map(answer -> complete(route, batcher, items, answer))
                .doOnError(failure -> batcher.deferSends(() -> items.forEach(item -> item.fail(failure))))
                .onErrorComplete()
                .flatMapMany(Flux::fromIterable)
                .flatMap(item -> sendAlone(route, item))
                .then();
    }

    private Mono<Void> sendAlone(CallRouter route, RequestBatcher.Item item) {
        return ask(route, ClientRequest.of(item.request()))
                .doOnNext(answer -> item.succeed(answer.data()))
                .doOnError(item::fail)
                .onErrorComplete()
                .then();
    }

    private record BatchAnswer(Endpoint target, List<Batch.Answer> answers) {}

    private static BatchAnswer batchAnswer(int count, Endpoint target, Payload payload) {
        try {
            List<Batch.Answer> answers = Batch.decodeAnswers(WireFormat.copyOf(payload.sliceData()), count);
            if (answers == null) {
                throw new RaftException.OutcomeUnknown(target + " sent an unreadable answer", null);
            }
            return new BatchAnswer(target, answers);
        } finally {
            payload.release();
        }
    }

    /** Completes the items, and returns those that must be sent again, alone. */
    private List<RequestBatcher.Item> complete(
            CallRouter route, RequestBatcher batcher, List<RequestBatcher.Item> items, BatchAnswer answer) {
        List<RequestBatcher.Item> tooLarge = new ArrayList<>();
        batcher.deferSends(() -> {
            for (int i = 0; i < items.size(); i++) {
                RequestBatcher.Item item = items.get(i);
                Batch.Answer outcome = answer.answers().get(i);
                if (outcome instanceof Batch.Answer.Done done) {
                    item.succeed(done.result());
                } else if (outcome instanceof Batch.Answer.Failed failed) {
                    RaftException failure = ClientErrors.decode(answer.target().toString(), failed.text(), null);
                    reportFailure(route, answer.target(), failure);
                    item.fail(failure);
                } else {
                    tooLarge.add(item);
                }
            }
        });
        return tooLarge;
    }

    private static Answer answer(Payload payload) {
        try {
            ByteBuf metadata = payload.sliceMetadata();
            long index = metadata.readableBytes() == Long.BYTES ? metadata.readLong() : 0;
            return new Answer(WireFormat.copyOf(payload.sliceData()), index);
        } finally {
            payload.release();
        }
    }

    static RaftException asRaftException(Endpoint target, Throwable failure) {
        if (failure instanceof PeerException unsent && !unsent.isMaybeDelivered()) {
            return new RaftException.Unavailable(String.valueOf(unsent.getMessage()));
        }
        return ClientErrors.decode(target.toString(), failure);
    }

    static void reportFailure(CallRouter route, Endpoint target, Throwable failure) {
        if (isMemberFailure(failure)) {
            route.reportFailure(target);
        }
    }

    private static boolean isMemberFailure(Throwable failure) {
        if (failure instanceof Denied denied) {
            return denied.reason() != Reason.FORBIDDEN;
        }
        return failure instanceof RaftException.Unavailable
                || failure instanceof RaftException.OutcomeUnknown
                || failure instanceof RaftException.Rejected;
    }
}
