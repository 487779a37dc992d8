package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.util.RSocketProxy;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * When a connection ends, RSocket also fails requests that were cancelled a moment ago, and Reactor would log each such
 * error as dropped. Nobody waits for them, so this logs them only for debugging.
 */
public final class LateErrors extends RSocketProxy {

    private static final Logger LOG = LoggerFactory.getLogger(LateErrors.class);

    /** The key is that of Reactor's own hook for one subscriber. */
    private static final Context HOOK = Context.of("reactor.onErrorDropped.local", (Consumer<Throwable>)
            late -> LOG.debug("A request has failed after its end", late));

    public LateErrors(RSocket requester) {
        super(requester);
    }

    @Override
    public Mono<Payload> requestResponse(Payload payload) {
        return source.requestResponse(payload).contextWrite(context -> HOOK);
    }

    @Override
    public Flux<Payload> requestStream(Payload payload) {
        return source.requestStream(payload).contextWrite(context -> HOOK);
    }
}
