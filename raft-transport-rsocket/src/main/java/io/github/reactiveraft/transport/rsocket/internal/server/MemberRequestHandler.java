package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotPiece;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.HostHandler;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.transport.rsocket.RaftFrames.Received;
import io.github.reactiveraft.transport.rsocket.internal.connection.FrameConnection;
import io.github.reactiveraft.transport.rsocket.internal.tls.Permissions;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.RequestCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.RequestHeader;
import io.github.reactiveraft.transport.rsocket.internal.wire.ResponseCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.TraceMetadata;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.util.ByteBufPayload;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * Serves the requests of one member's connection. A request is decoded, copied and released before anything else
 * happens, and a response is encoded as the last step before RSocket takes it: no buffer waits in between.
 */
public final class MemberRequestHandler implements RSocket {

    private static final Logger LOG = LoggerFactory.getLogger(MemberRequestHandler.class);

    private final LocalNode local;
    private final RequestHandler handler;
    private final RefusalLog refusals;
    private final FrameConnection connection;
    private final String remoteAddress;
    private final Permissions<NodeId> permissions;
    /** The longest result that the caller accepts. */
    private volatile int resultBytes;
    /** The sender of the latest request; written on the connection's event loop. */
    private volatile @Nullable Sender caller;

    MemberRequestHandler(
            LocalNode local,
            RequestHandler handler,
            RefusalLog refusals,
            FrameConnection connection,
            Permissions<NodeId> permissions) {
        this.permissions = permissions;
        this.local = local;
        this.handler = handler;
        this.refusals = refusals;
        this.connection = connection;
        this.remoteAddress = String.valueOf(connection.remoteAddress());
        this.resultBytes = local.entryBytes();
    }

    /** Serves one request for another replica on the connection of a host. */
    private MemberRequestHandler(MemberRequestHandler host, HostHandler.Route route) {
        this.permissions = host.permissions;
        this.local = route.local();
        this.handler = route.handler();
        this.refusals = host.refusals;
        this.connection = host.connection;
        this.remoteAddress = host.remoteAddress;
        this.resultBytes = host.resultBytes;
    }

    /** @param acceptsAll whether the caller accepts what any member may send; else assumes the limits of this node */
    MemberRequestHandler withCaller(boolean acceptsAll) {
        resultBytes = acceptsAll ? RaftLimits.MOST_ENTRY_BYTES : local.entryBytes();
        return this;
    }

    /**
     * How to refuse a request when memory is short; null to accept it all the same. Only requests that a member
     * forwards for clients are refused: the member itself limits its own.
     */
    @Nullable
    Runnable refusal(int stream, ByteBuf header) {
        if (FrameHeaderCodec.hasMetadata(header)) {
            // Only forwarded requests have a trace.
            return () -> refuse(stream);
        }
        int typeAt = header.readerIndex() + FrameHeaderCodec.size() + WireFormat.TYPE_AT;
        boolean isForward = header.writerIndex() > typeAt && header.getUnsignedByte(typeAt) == WireFormat.FORWARD;
        return isForward ? () -> refuse(stream) : null;
    }

    private void refuse(int stream) {
        ByteBuf answer =
                ResponseCodec.encode(WireFormat.BUFFERS, local.self(), outOfMemory(Forwarded.Outcome.OVERLOADED));
        connection.sendFrame(
                stream,
                PayloadFrameCodec.encodeNextCompleteReleasingPayload(
                        connection.alloc(), stream, ByteBufPayload.create(answer)));
    }

    private Forwarded outOfMemory(Forwarded.Outcome outcome) {
        return new Forwarded(
                outcome,
                Bytes.empty(),
                "No memory is left for large requests on " + local.self().node(),
                null);
    }

    void disconnected() {
        Sender known = caller;
        if (known != null) {
            handler.gone(known);
        }
    }

    @Override
    public Mono<Payload> requestResponse(Payload payload) {
        HostHandler.Route route =
                handler instanceof HostHandler host ? host.route(RequestHeader.groupOf(payload.data())) : null;
        if (route != null) {
            return new MemberRequestHandler(this, route).requestResponse(payload);
        }
        return answer(payload)
                .map(response ->
                        ByteBufPayload.create(ResponseCodec.encode(WireFormat.BUFFERS, local.self(), response)));
    }

    private Mono<RaftResponse> answer(Payload payload) {
        Context trace = TraceMetadata.decode(payload.sliceMetadata());
        Received received = receive(payload);
        return received instanceof Received.Request request
                ? TraceMetadata.within(trace, handle(request.from(), request.request()))
                : refuse((Received.Refusal) received);
    }

    private Received receive(Payload payload) {
        try {
            return RequestCodec.receive(payload.sliceData(), local, Received.Request::new, Received.Refusal::new);
        } finally {
            payload.release();
        }
    }

    private Mono<RaftResponse> refuse(Received.Refusal refusal) {
        Sender from = refusal.from();
        // On a host, replicas come and go.
        if (!(handler instanceof HostHandler) || refusal.refused().reason() != Refused.Reason.GROUP) {
            refusals.log(refusal.refused(), from == null ? remoteAddress : from.node() + " at " + remoteAddress);
        }
        return Mono.just(refusal.refused());
    }

    private Mono<RaftResponse> handle(Sender sender, RaftRequest request) {
        Denied denied = permissions.refusalOf(sender.node());
        if (denied != null) {
            return Mono.error(ClientErrors.encode(denied, false));
        }
        caller = sender;
        return Mono.defer(() -> dispatch(sender, request))
                .map(response -> withinLimits(request, response))
                .onErrorResume(error -> Mono.just(unanswered(sender, request, error)))
                .switchIfEmpty(Mono.fromSupplier(
                        () -> unanswered(sender, request, new IllegalStateException("The handler gave no answer"))));
    }

    /** {@link Received} is a closed type, so a message comes within a request. */
    private Mono<RaftResponse> dispatch(Sender sender, RaftRequest request) {
        Optional<PeerMessage> message = PeerMessage.in(request);
        return message.isPresent() ? handler.receive(sender, message.get()) : handler.handle(sender, request);
    }

    /** A bug, because handlers always answer. A command must not look as if it was not executed. */
    private RaftResponse unanswered(Sender sender, RaftRequest request, Throwable error) {
        LOG.error(
                "Failed to answer a request, please report this: node={} from={} request={}",
                local.self().node(),
                sender.node(),
                request.getClass().getSimpleName(),
                error);
        String message = local.self().node() + " failed to answer: " + error;
        return request instanceof RaftRequest.Forward
                ? new Forwarded(Forwarded.Outcome.UNKNOWN, Bytes.empty(), message, null)
                : new Refused(Refused.Reason.NOT_RUNNING, message);
    }

    /**
     * Replaces a result that the caller would not accept by an error for its client. A chunk of a snapshot that is
     * longer than requested, or than this node sends at a time, is a bug of the handler.
     */
    private RaftResponse withinLimits(RaftRequest request, RaftResponse response) {
        if (response instanceof SnapshotPiece chunk) {
            int asked = request instanceof RaftRequest.FetchSnapshot fetch ? fetch.maxBytes() : local.batchBytes();
            int maxBytes = Math.min(asked, local.batchBytes());
            if (chunk.bytes().length() > maxBytes) {
                throw new IllegalStateException(
                        "The chunk has " + chunk.bytes().length() + " bytes, at most " + maxBytes + " are to be sent");
            }
        }
        return response instanceof Forwarded forwarded && request instanceof RaftRequest.Forward asked
                ? withinLimits(asked, forwarded)
                : response;
    }

    private Forwarded withinLimits(RaftRequest.Forward asked, Forwarded forwarded) {
        boolean isQuery = asked.kind() == RaftRequest.Forward.Kind.READ;
        if (forwarded.payload().length() > resultBytes) {
            String message = "The result takes " + forwarded.payload().length() + " bytes, at most " + resultBytes
                    + " can be sent: ask for less, or raise entryBytes on all members";
            return new Forwarded(
                    isQuery ? Forwarded.Outcome.REJECTED : Forwarded.Outcome.RESULT_LOST, Bytes.empty(), message, null);
        }
        if (connection.hasRoomFor(forwarded.payload(), asked.payload())) {
            return forwarded;
        }
        // A command with a ticket can be sent again, and then has the same result.
        Forwarded.Outcome done = asked.ticket() == null ? Forwarded.Outcome.RESULT_LOST : Forwarded.Outcome.UNKNOWN;
        return outOfMemory(isQuery ? Forwarded.Outcome.OVERLOADED : done);
    }
}
