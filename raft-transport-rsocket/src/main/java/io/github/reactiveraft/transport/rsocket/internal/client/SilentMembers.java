package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.TakeUntil;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Takes requests back from a member that has accepted a connection and answers nothing, as behind a dead proxy. The
 * connection itself stays, because a busy node lets new clients wait, and they would lose their place. For any thread.
 */
final class SilentMembers {

    /** A new connection gets this long before it is asked for any answer, and then as long again. */
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final ClientConnections connections;
    private final boolean hasTimeToRetry;
    private final Map<Endpoint, Mono<Boolean>> checks = new ConcurrentHashMap<>();
    private volatile List<Endpoint> answering = List.of();

    SilentMembers(ClientConnections connections, Duration timeout) {
        this.hasTimeToRetry = timeout.compareTo(WAIT.multipliedBy(3)) >= 0;
        this.connections = connections;
    }

    /** These members have answered the latest survey, so they are worth a connection if no other one works. */
    void onSurveyed(List<Endpoint> members) {
        answering = members;
    }

    /** Fails a stream that can be resumed if its member stays silent while another one answers. For one attempt. */
    <T> Flux<T> guard(Endpoint member, Flux<T> stream) {
        return connections.isWorking(member) ? stream : TakeUntil.other(stream, silence(member));
    }

    /** The same for a request that may be sent twice, unless the client's timeout would leave no time for that. */
    <T> Mono<T> guard(Endpoint member, Mono<T> request) {
        return connections.isWorking(member) || !hasTimeToRetry ? request : request.or(silence(member));
    }

    /** For a request that must not be sent twice: completes when its member has answered something else, or failed. */
    Mono<Void> awaitFirstAnswer(Endpoint member) {
        return guard(member, connections.askForAnyAnswer(member));
    }

    private <T> Mono<T> silence(Endpoint member) {
        return checks.computeIfAbsent(member, this::check)
                .flatMap(isSilent -> isSilent
                        ? Mono.error(
                                new RaftException.OutcomeUnknown(member + " answers nothing on a new connection", null))
                        : Mono.never());
    }

    /** All requests to a member share one check. The requests themselves may be slow, so it asks a quick question. */
    private Mono<Boolean> check(Endpoint member) {
        Mono<Long> wait = Mono.delay(WAIT, connections.timers());
        Mono<Void> question = Flux.defer(
                        () -> Flux.fromIterable(hasAlternativeTo(member) ? List.<Endpoint>of() : answering))
                .startWith(member)
                .distinct()
                .flatMap(connections::askForAnyAnswer)
                .then(Mono.never());
        return wait.then(question.takeUntilOther(wait))
                .repeat(() -> !connections.isWorking(member) && !hasAlternativeTo(member))
                .then(Mono.fromSupplier(() -> !connections.isWorking(member)))
                .cacheInvalidateIf(result -> true);
    }

    private boolean hasAlternativeTo(Endpoint member) {
        return connections.working().stream().anyMatch(other -> !other.equals(member));
    }
}
