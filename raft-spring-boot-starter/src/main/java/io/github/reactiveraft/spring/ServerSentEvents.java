package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import java.time.Duration;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.ContextView;

/**
 * Streams the rows and the events of a service to a browser's {@code EventSource}, which continues on any instance of
 * the application when it reconnects. Inject it into a controller of WebFlux or Web MVC:
 *
 * <pre>{@code
 * Flux<ServerSentEvent<String>> live(@RequestHeader HttpHeaders headers) {
 *     return events.follow(BOOKINGS, Range.all(), headers);
 * }
 * }</pre>
 *
 * <p>The JSON omits and masks the same fields as the application's Jackson configuration. A field with its own
 * serializer or format has Jackson's form. Any other one has the service's form: it is included even if it has its
 * default value, and a number that JavaScript would round is written as a string.
 *
 * <p>A stream sends a comment every 15 s, so that proxies keep it open. It completes when the application begins to
 * shut down. It never fails, because an {@code EventSource} gives up after an error status: an error is logged, and the
 * stream ends with an event named {@code failure}. This class is thread-safe.
 */
public final class ServerSentEvents {

    private static final Logger LOG = LoggerFactory.getLogger(ServerSentEvents.class);
    private static final String LAST_EVENT_ID = "Last-Event-ID";
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(15);

    /** A browser keeps its last id across events that have none. Only an empty id clears it. */
    private static final String NO_POSITION = "";

    /** Spring sends the headers only with the first element, and a stream that resumes may have none for long. */
    private static final ServerSentEvent<String> OPENING =
            ServerSentEvent.<String>builder().retry(Duration.ofSeconds(1)).build();

    private static final ServerSentEvent<String> HEARTBEAT =
            ServerSentEvent.<String>builder().comment("").build();
    private static final ServerSentEvent<String> GAP =
            ServerSentEvent.builder("{}").event("gap").id(NO_POSITION).build();
    private static final ServerSentEvent<String> FAILURE = ServerSentEvent.builder("{}")
            .event("failure")
            .retry(Duration.ofSeconds(10))
            .build();

    private final ServiceClient client;
    private final WebJson web;
    private final Scheduler timers;
    private final Mono<Void> shutdown;

    ServerSentEvents(ServiceClient client, WebJson web, Scheduler timers, Mono<Void> shutdown) {
        this.web = web;
        this.client = client;
        this.timers = timers;
        this.shutdown = shutdown;
    }

    /**
     * Streams the rows in a range of a table, and their changes. It sends one message for each update of
     * {@link ServiceClient#follow}, with data in the format of {@link Update#json}.
     *
     * @param request the headers of the HTTP request, whose {@code Last-Event-ID} says where to resume. If resuming is
     *     not possible, the stream begins with a reset
     */
    public Flux<ServerSentEvent<String>> follow(Table<?, ?> table, Range range, HttpHeaders request) {
        String last = request.getFirst(LAST_EVENT_ID);
        return serve(Flux.deferContextual(context -> {
            Function<Object, String> keys = writerOf(table.keyType(), context);
            Function<Object, String> values = writerOf(table.valueType(), context);
            return client.follow(table, range, last)
                    .map(update -> message(
                            json(update, keys, values), update.position().orElse(NO_POSITION)));
        }));
    }

    private Function<Object, String> writerOf(Class<?> type, ContextView context) {
        return web.writerOf(
                type, context.<KeyedRequest>getOrEmpty(KeyedRequest.NAME).flatMap(KeyedRequest::view));
    }

    private static String json(Update<?, ?> update, Function<Object, String> keys, Function<Object, String> values) {
        String more = update.position().isPresent() && !update.endsTransaction() ? ",\"more\":true}" : "}";
        return switch (update.kind()) {
            case PUT ->
                "{\"kind\":\"put\",\"key\":" + keys.apply(update.key()) + ",\"value\":" + values.apply(update.value())
                        + more;
            case REMOVE ->
                "{\"kind\":\"remove\",\"key\":" + keys.apply(update.key()) + ",\"expired\":" + update.isExpired()
                        + more;
            case RESET, SYNCED -> update.json();
        };
    }

    /**
     * Streams the service's events of one type. It sends one message for each event of {@link ServiceClient#events},
     * with the event as JSON data. If events were missed, it sends an event named {@code gap}, and continues with new
     * events.
     *
     * @param request the headers of the HTTP request, whose {@code Last-Event-ID} says where to resume
     */
    public Flux<ServerSentEvent<String>> events(Class<?> type, HttpHeaders request) {
        Flux<ServerSentEvent<String>> afterGap = fromNow(type)
                .startWith(GAP)
                .onErrorComplete(ServerSentEvents::isGap)
                .repeatWhen(gaps -> gaps.delayElements(Duration.ofSeconds(1), timers));
        String last = request.getFirst(LAST_EVENT_ID);
        return serve((last == null || last.isEmpty() ? fromNow(type) : messages(type, last))
                .onErrorResume(ServerSentEvents::isGap, gap -> afterGap));
    }

    /**
     * It begins with an id, so that a browser that reconnects before the first event misses none. Firefox keeps only
     * the id of a message with data.
     */
    private Flux<ServerSentEvent<String>> fromNow(Class<?> type) {
        return client.eventPosition(type)
                .flatMapMany(position -> messages(type, position)
                        .startWith(ServerSentEvent.builder("")
                                .event("position")
                                .id(position)
                                .build()));
    }

    private static boolean isGap(Throwable failure) {
        return failure instanceof RaftException.Compacted || failure instanceof RaftException.ForeignPosition;
    }

    private Flux<ServerSentEvent<String>> messages(Class<?> type, String position) {
        return Flux.deferContextual(context -> {
            Function<Object, String> values = writerOf(type, context);
            return client.events(type, position).map(event -> message(values.apply(event.value()), event.position()));
        });
    }

    private static ServerSentEvent<String> message(String json, String position) {
        return ServerSentEvent.builder(json).id(position).build();
    }

    /** The end of the watches is not enough at a shutdown: a stream that waits for a leader has no watch yet. */
    private Flux<ServerSentEvent<String>> serve(Flux<ServerSentEvent<String>> messages) {
        Flux<ServerSentEvent<String>> heartbeats =
                Mono.delay(HEARTBEAT_INTERVAL, timers).thenReturn(HEARTBEAT).repeat();
        return Flux.merge(1, messages, heartbeats)
                .onErrorComplete(RaftException.Closed.class)
                .doOnError(failure -> LOG.error("A stream of server-sent events has failed", failure))
                .onErrorReturn(FAILURE)
                .takeUntilOther(shutdown)
                .startWith(OPENING);
    }
}
