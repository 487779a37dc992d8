package io.github.reactiveraft.examples.http;

import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/** Discards request bodies: no request here needs one, but some clients send one. */
final class RequestBodyDiscarder {

    private static final int PREFETCH = 16;

    private RequestBodyDiscarder() {}

    /** Reads and drops the body; fails with a {@link RefusedRequest} if it is too large or incomplete. */
    static Mono<Void> dropped(HttpServerRequest request, int limit) {
        return request.receive()
                .asByteArray()
                // With unlimited demand, the end of the connection would be reported twice.
                .limitRate(PREFETCH)
                .onErrorMap(failure -> brokenOff())
                .scan(0, (length, part) -> length + part.length)
                .handle((length, sink) -> {
                    if (length > limit) {
                        sink.error(tooLarge(limit));
                    }
                })
                .then();
    }

    /** Rarely received, because the connection is usually closed by then. */
    private static RefusedRequest brokenOff() {
        return new RefusedRequest(CompleteHttpReply.problem(400, "bad request", "The body is incomplete")
                .last());
    }

    private static RefusedRequest tooLarge(int limit) {
        String message = "The body is larger than " + limit + " bytes: leave it out, nothing here needs one";
        return new RefusedRequest(
                CompleteHttpReply.problem(413, "too large", message).last());
    }
}
