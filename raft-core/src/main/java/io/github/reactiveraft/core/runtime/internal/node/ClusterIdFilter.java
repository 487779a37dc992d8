package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.Introduce;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.compat.LegacyIdentityChecks;
import io.github.reactiveraft.core.runtime.internal.identity.NodeIdentity;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.Handshaker;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The one check that all requests of other nodes pass: only a node of the same cluster gets more than a handshake. For
 * any thread.
 */
record ClusterIdFilter(
        RaftLoop loop,
        Handshaker handshaker,
        NodeIdentity identity,
        LegacyIdentityChecks withoutId,
        RequestHandler members)
        implements RequestHandler {

    @Override
    public Mono<RaftResponse> handle(Sender from, RaftRequest request) {
        Optional<PeerMessage> message = PeerMessage.in(request);
        if (message.isPresent()) {
            return receive(from, message.get());
        }
        if (request instanceof Introduce introduction) {
            return UserCodeGuard.around(withoutId.answer(from, introduction));
        }
        Refused refusal = refusal(from);
        if (refusal != null) {
            return Mono.just(refusal);
        }
        withoutId.contacted(from, request);
        return members.handle(from, request);
    }

    @Override
    public Mono<RaftResponse> receive(Sender from, PeerMessage message) {
        MessageType type = MessageType.of(message);
        if (type == MessageType.HANDSHAKE) {
            return UserCodeGuard.around(handshaker.answer(from, message));
        }
        Refused refusal = MessageType.isForNewcomers(message) ? null : refusal(from);
        return refusal == null ? members.receive(from, message) : Mono.just(refusal);
    }

    private @Nullable Refused refusal(Sender from) {
        RaftView view = loop.view();
        Refused refusal = view.strangerRefusal(from);
        if (refusal != null && view.binding().handshakes().of(from) == null) {
            identity.missesHandshake(from.node());
        }
        return refusal;
    }

    @Override
    public void gone(Sender from) {
        members.gone(from);
    }

    @Override
    public ClientGateway clients() {
        return members.clients();
    }
}
