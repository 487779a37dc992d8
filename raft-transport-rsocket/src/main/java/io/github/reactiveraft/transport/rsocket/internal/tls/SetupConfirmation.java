package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.exceptions.ApplicationErrorException;
import io.rsocket.util.EmptyPayload;
import io.rsocket.util.RSocketProxy;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Mono;

/**
 * An empty request with an empty answer. RSocket confirms no setup frame, so a caller with TLS greets before it sends
 * anything else: then no command is under way when it is refused.
 */
final class SetupConfirmation extends RSocketProxy {

    /** Answers greetings, and leaves the rest to the responder. */
    SetupConfirmation(RSocket responder) {
        super(responder);
    }

    @Override
    public Mono<Payload> requestResponse(Payload payload) {
        if (payload.hasMetadata() || payload.data().isReadable()) {
            return source.requestResponse(payload);
        }
        payload.release();
        return Mono.empty();
    }

    /** Emits the socket once the other side has admitted it; else closes it. */
    static Mono<RSocket> send(RSocket socket) {
        AtomicBoolean isAdmitted = new AtomicBoolean();
        return socket.requestResponse(EmptyPayload.INSTANCE)
                .map(Payload::release)
                // A member whose TLS comes from a customizer knows no greeting, but has admitted whom it answers.
                .onErrorComplete(ApplicationErrorException.class)
                .thenReturn(socket)
                .doOnNext(admitted -> isAdmitted.set(true))
                .doFinally(end -> {
                    if (!isAdmitted.get()) {
                        socket.dispose();
                    }
                });
    }
}
