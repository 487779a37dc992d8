package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.NodeReport;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.internal.connection.FrameConnection;
import io.github.reactiveraft.transport.rsocket.internal.tls.Permissions;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.ErasureCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.TraceMetadata;
import io.netty.buffer.ByteBuf;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.util.ByteBufPayload;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * Serves one client's connection, and leaves the content of streams to {@link ClientStreams}. A request is decoded,
 * copied and released before anything else happens.
 */
final class ClientRequestHandler implements RSocket {

    private static final Logger LOG = LoggerFactory.getLogger(ClientRequestHandler.class);

    /** Requests and watches on one connection; RSocket itself has no limit. */
    private static final int MAX_IN_FLIGHT = 20_000;

    private final ClientGateway gateway;
    private final Function<NodeId, String> addresses;
    private final NodeId self;
    private final ClusterIdCheck cluster;
    private final String prefix;
    private final int maxBytes;
    private final FrameConnection connection;
    private final Permissions<Authorizer.Request> permissions;
    private final AtomicInteger inFlight;

    /**
     * @param addresses of members, empty if unknown
     * @param connection receives the answers
     */
    ClientRequestHandler(
            LocalNode local,
            ClientGateway gateway,
            Function<NodeId, String> addresses,
            FrameConnection connection,
            Permissions<Authorizer.Request> permissions) {
        this(local, gateway, addresses, connection, permissions, new AtomicInteger());
    }

    /** @param inFlight counts the requests of this connection to this group */
    ClientRequestHandler(
            LocalNode local,
            ClientGateway gateway,
            Function<NodeId, String> addresses,
            FrameConnection connection,
            Permissions<Authorizer.Request> permissions,
            AtomicInteger inFlight) {
        this.inFlight = inFlight;
        this.permissions = permissions;
        this.gateway = gateway;
        this.addresses = addresses;
        this.prefix = ClientRequest.prefix(local.cluster(), local.group());
        this.self = local.self().node();
        this.cluster = new ClusterIdCheck(self, gateway);
        this.maxBytes = local.entryBytes();
        this.connection = connection;
        connection.refuseWith((stream, header) -> () -> connection.sendFrame(
                stream,
                ErrorFrameCodec.encode(
                        connection.alloc(), stream, ClientErrors.encode(outOfMemory(), connection.wantsReasons()))));
    }

    private static RaftException outOfMemory() {
        return new RaftException.Overloaded("No memory is left for large requests now: send fewer at a time");
    }

    @Override
    public Mono<Payload> requestResponse(Payload payload) {
        return answer(
                        payload,
                        Mono::<Reply>error,
                        (request, trace) -> TraceMetadata.within(
                                trace,
                                Mono.using(() -> reserve(cost(request)), reserved -> single(request), this::release)))
                .onErrorMap(failure -> ClientErrors.encode(asRaftException(failure), connection.wantsReasons()))
                .map(Reply::payload);
    }

    @Override
    public Flux<Payload> requestStream(Payload payload) {
        ClientStreams streams = new ClientStreams(self, gateway, addresses, connection, permissions);
        return answer(
                        payload,
                        Flux::<Reply>error,
                        (request, trace) -> Flux.using(
                                () -> reserve(cost(request)), reserved -> streams.stream(request), this::release))
                .onErrorMap(failure -> ClientErrors.encode(asRaftException(failure), connection.wantsReasons()))
                .map(Reply::payload);
    }

    private <P> P answer(
            Payload payload, Function<Throwable, P> refusal, BiFunction<ClientRequest, Context, P> operation) {
        ClientRequest request;
        Context trace;
        try {
            request = ClientRequest.read(payload, prefix, maxBytes, cluster, RoomCheck.of(gateway));
            trace = request.operation() == ClientRequest.Operation.SUBMIT
                    ? TraceMetadata.find(payload.sliceMetadata())
                    : Context.empty();
        } catch (RaftException.Rejected | RaftException.Unavailable refused) {
            return refusal.apply(refused);
        } finally {
            payload.release();
        }
        return operation.apply(request, trace);
    }

    /** For a question about the members, the node has to ask others. */
    private static int cost(ClientRequest request) {
        return switch (request.operation()) {
            case BATCH, MEMBERS, PLAN, CLUSTER, TRANSFER, SNAPSHOT, BACKUP, LOCAL_BACKUP, VERSIONS, REPORT, ERASE ->
                Batch.MAX_COUNT;
            default -> 1;
        };
    }

    private int reserve(int count) {
        if (inFlight.addAndGet(count) > MAX_IN_FLIGHT) {
            release(count);
            throw new RaftException.Overloaded(
                    MAX_IN_FLIGHT + " requests and watches are in flight on this connection already");
        }
        return count;
    }

    private void release(int count) {
        inFlight.addAndGet(-count);
    }

    private Mono<Reply> single(ClientRequest request) {
        ClientClaims.require(permissions, ClientClaims.of(request, false, gateway));
        return switch (request.operation()) {
            case SESSION -> gateway.openSession().map(Reply::of);
            case SUBMIT ->
                gateway.submit(request.ticket(), request.data()).map(result -> {
                    requireMemory(request, result);
                    return Reply.of(result, gateway.acknowledgedIndex());
                });
            case READ -> read(request);
            case BATCH -> batch(request);
            case IDENTITY -> text(request, NodeReport.of(self, gateway).map(NodeReport::toString));
            case REPORT -> text(request, MemberReport.from(gateway, null).map(MemberReport::encode));
            case VERSIONS -> text(request, gateway.commandVersions().map(CommandVersions::toString));
            case TRANSFER ->
                text(request, gateway.transferLeadership(request.member()).map(NodeId::value));
            case SNAPSHOT -> gateway.snapshot(request.member()).map(Reply::of);
            case ERASE ->
                text(
                        request,
                        gateway.erase(Objects.requireNonNullElse(request.member(), self))
                                .map(ErasureCodec::encode));
            case WATCH, TOPIC, LEADERS, BACKUP, LOCAL_BACKUP ->
                Mono.error(new RaftException.Rejected("This route answers with a stream, not with a response", null));
            case MEMBERS -> text(request, members(request));
            case PLAN ->
                text(
                        request,
                        gateway.plan(request.wantedMembers()).collectList().map(MembersTextCodec::of));
            case CLUSTER ->
                text(
                        request,
                        gateway.cluster()
                                .flatMap(members ->
                                        gateway.diagnose().map(found -> MembersTextCodec.of(found, members))));
        };
    }

    private Mono<String> members(ClientRequest request) {
        return request.data().length() == 0
                ? gateway.members().map(MembersTextCodec::of)
                : Mono.error(new RaftException.Rejected("To change the members, request a stream of the steps", null));
    }

    private Mono<Reply> text(ClientRequest request, Mono<String> text) {
        return text.map(MembersTextCodec::bytes).map(answer -> {
            requireMemory(request, answer);
            return Reply.of(answer);
        });
    }

    private Mono<Reply> read(ClientRequest request) {
        if (request.index() < 0) {
            return gateway.read(request.data(), ReadMode.LINEARIZABLE).map(answer -> {
                requireMemory(request, answer);
                return Reply.of(answer);
            });
        }
        ReadToken token = ReadToken.at(request.index());
        return gateway.read(request.data(), ReadMode.local(token)).map(answer -> {
            requireMemory(request, answer);
            return Reply.of(answer, token.index());
        });
    }

    /** A command with a ticket can be sent again, and then has the same result. */
    private void requireMemory(ClientRequest request, Bytes answer) {
        if (connection.hasRoomFor(answer, request.data())) {
            return;
        }
        if (request.operation() != ClientRequest.Operation.SUBMIT) {
            throw outOfMemory();
        }
        String message = "No memory is left to send the result";
        throw request.ticket() == null
                ? new RaftException.ResultLost(message, null)
                : new RaftException.OutcomeUnknown(message + " now: ask again", null);
    }

    private Mono<Reply> batch(ClientRequest request) {
        List<BatchItem> items = Batch.decode(request.data());
        boolean hasCommand = items.stream().anyMatch(item -> item.ticket() != null);
        return CheckedBatch.execute(gateway, items, this::refusalOf).map(outcomes -> () -> {
            ByteBuf answers = Batch.encodeAnswers(
                    outcomes, failure -> ClientErrors.text(asRaftException(failure), connection.wantsReasons()));
            return hasCommand
                    ? ByteBufPayload.create(answers, Reply.metadata(gateway.acknowledgedIndex()))
                    : ByteBufPayload.create(answers);
        });
    }

    private @Nullable RaftException refusalOf(BatchItem item) {
        Denied denied = permissions.allowsAll()
                ? null
                : permissions.refusalOf(
                        Objects.requireNonNull(ClientClaims.of(ClientRequest.of(item), false, gateway)));
        int length = item.payload().length();
        return denied == null && length > maxBytes
                ? new RaftException.Rejected("Item of " + length + " bytes, at most " + maxBytes, null)
                : denied;
    }

    /** Any other failure is a bug. A command must not look as if it was not executed. */
    private static RaftException asRaftException(Throwable failure) {
        if (failure instanceof RaftException expected) {
            return expected;
        }
        LOG.error("Failed to answer a client's request, please report this", failure);
        return new RaftException.OutcomeUnknown("The node failed to answer: " + failure.getMessage(), failure);
    }
}
