package io.github.reactiveraft.examples.http;

import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerResponse;

/** The answer to an HTTP request. */
public interface HttpReply {

    /** Sends status, headers and body; completes once the socket has them. */
    Mono<Void> sendTo(HttpServerResponse response);
}
