package io.github.reactiveraft.examples.counter.http;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.examples.counter.CounterQuery;
import io.github.reactiveraft.examples.counter.CounterResult;
import io.github.reactiveraft.examples.http.CommonRequestHandling;
import io.github.reactiveraft.examples.http.CompleteHttpReply;
import io.github.reactiveraft.examples.http.HttpReply;
import io.github.reactiveraft.examples.http.RequestQuery;
import java.util.OptionalLong;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerRoutes;

/**
 * The routes of the counter itself. An add is submitted once and never repeated here: after an unknown outcome, only
 * the caller knows whether a second add would do harm.
 */
final class CounterRoutes {

    private static final String LAST_EVENT_ID = "last-event-id";

    private final RaftClient<Long, CounterQuery, CounterResult> client;
    private final CommonRequestHandling requests;

    /** The answer to an add, and an event of a watch. */
    record Counted(long value, long index) {}

    private record Current(long value) {}

    CounterRoutes(RaftClient<Long, CounterQuery, CounterResult> client, CommonRequestHandling requests) {
        this.client = client;
        this.requests = requests;
    }

    void addTo(HttpServerRoutes routes) {
        routes.post("/counter/add", requests.answering(this::add));
        routes.get("/counter/watch", requests.answering(this::watch));
        requests.getAndHead(routes, "/counter", this::value);
        requests.wrongMethod(routes, "/counter/add", "POST");
        requests.wrongMethod(routes, "/counter/watch", "GET");
    }

    private Mono<HttpReply> add(HttpServerRequest request) {
        long delta = RequestQuery.of(request.uri()).onlyNumber("delta");
        return requests.changeInTime(client.submit(delta))
                .map(result -> result instanceof CounterResult.Value value
                        ? CompleteHttpReply.ok(new Counted(value.value(), value.index()))
                        : outOfRange(delta, result));
    }

    private static HttpReply outOfRange(long delta, CounterResult result) {
        long value = ((CounterResult.OutOfRange) result).value();
        String message = "Adding " + delta + " to " + value + " leaves the range of 64 bits; nothing was changed";
        return CompleteHttpReply.problem(409, "out of range", message);
    }

    private Mono<HttpReply> value() {
        return requests.inTime(client.read(CounterQuery.VALUE))
                .map(result -> CompleteHttpReply.ok(new Current(((CounterResult.Value) result).value())));
    }

    private Mono<HttpReply> watch(HttpServerRequest request) {
        String lastEventId = request.requestHeaders().get(LAST_EVENT_ID);
        OptionalLong from = RequestQuery.of(request.uri()).onlyNumberIfAny("from");
        return changes(from, lastEventId == null ? "" : lastEventId)
                .map(changes -> new EventStream(changes, requests.events()));
    }

    /** A browser that reconnects sends the last id that it got, with the address of the first request. */
    private Mono<Flux<Change<CounterResult>>> changes(OptionalLong asked, String lastEventId) {
        if (lastEventId.contains(".")) {
            return Mono.just(client.watch(position(lastEventId)));
        }
        // An id without a dot is an index, as that of a "compacted" event.
        OptionalLong from =
                lastEventId.isEmpty() ? asked : OptionalLong.of(RequestQuery.number(LAST_EVENT_ID, lastEventId) + 1);
        if (from.isPresent() && from.getAsLong() < 1) {
            throw RequestQuery.refused("A watch begins at index 1 or later, not at " + from.getAsLong());
        }
        return (from.isPresent() ? Mono.just(from.getAsLong()) : nextIndex()).map(index -> client.watch(index));
    }

    private static WatchPosition position(String lastEventId) {
        try {
            return WatchPosition.parse(lastEventId);
        } catch (IllegalArgumentException malformed) {
            throw RequestQuery.refused(LAST_EVENT_ID + ": " + malformed.getMessage());
        }
    }

    /** Unlike {@code watch()}, a watch from an index on continues on another member if one is lost. */
    private Mono<Long> nextIndex() {
        return Mono.defer(() -> {
            ReadToken seen = ReadToken.start();
            return requests.inTime(client.read(CounterQuery.VALUE, ReadMode.local(seen)))
                    .map(value -> seen.index() + 1);
        });
    }
}
