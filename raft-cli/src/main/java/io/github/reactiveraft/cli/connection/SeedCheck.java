package io.github.reactiveraft.cli.connection;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureDetail;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Finds out whether nobody answers, by asking each seed alone. A client tells only its last error, and waits a minute
 * for a paused process, whose system still accepts connections.
 */
record SeedCheck(RSocketRaftClient<?, ?, ?> client, List<String> seeds, Duration timeout) {

    /** A seed that refuses connections has done so for the command's whole timeout already. */
    private static final Duration RETRY_TIME = Duration.ofSeconds(2);

    /** Fails the call if it takes longer than the timeout, and then no seed answers. */
    <T> Mono<T> guard(Mono<T> call) {
        return call.or(Mono.delay(timeout, SharedSchedulers.timers())
                .then(ask())
                .flatMap(report -> Mono.<T>error(FailureDetail.attach(
                        new RaftException.Unavailable(report.problems().get(0).text()), new Silence(report))))
                .switchIfEmpty(Mono.never()));
    }

    /** The report after such a failure; empty if a seed answers, even with a refusal. */
    Mono<ClusterReport> after(RaftException.Unavailable failure) {
        return Mono.justOrEmpty(FailureDetail.find(failure, Silence.class))
                .map(Silence::report)
                .switchIfEmpty(ask());
    }

    private record Silence(ClusterReport report) {}

    private Mono<ClusterReport> ask() {
        return Flux.fromIterable(seeds)
                .flatMapSequential(seed -> errorOf(seed).map(error -> "Seed " + seed + ": " + error))
                .collectList()
                .filter(errors -> errors.size() == seeds.size())
                .map(ClusterReport::withoutAnswer);
    }

    private Mono<String> errorOf(String seed) {
        Duration retryTime = Collections.min(List.of(timeout, RETRY_TIME));
        Mono<String> silent = Mono.just("no answer in time: its process may be paused, or a firewall drops packets");
        return Mono.usingWhen(
                client.seeds(seed).timeout(retryTime).connect(),
                one -> one.admin()
                        .diagnose()
                        .then(Mono.<String>empty())
                        .onErrorResume(
                                RaftException.Unavailable.class, failure -> Mono.justOrEmpty(failure.getMessage()))
                        .onErrorComplete(RaftException.class)
                        .timeout(timeout.plus(RETRY_TIME), silent, SharedSchedulers.timers()),
                RaftClient::close);
    }
}
