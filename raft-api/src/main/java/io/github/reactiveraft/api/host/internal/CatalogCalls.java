package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.UnfinishedChange;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Sends commands and queries to the catalog, and follows the placement until a command has had its effect. */
final class CatalogCalls {
    static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    static final Duration LEADER_TIMEOUT = Duration.ofSeconds(3);
    static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(30);

    private final Mono<RaftClient<String, String, String>> client;
    private final Scheduler timers;

    CatalogCalls(Mono<RaftClient<String, String, String>> client, Scheduler timers) {
        this.client = client;
        this.timers = timers;
    }

    Mono<Void> submit(Object... command) {
        return client.flatMap(catalog -> catalog.submit(Fields.line(command)))
                .filter(result -> !result.equals(CatalogCodecs.DONE))
                .flatMap(reason -> Mono.error(new RaftException.Rejected(reason, null)));
    }

    Mono<Placement> read(String name) {
        return client.flatMap(catalog -> catalog.read(CatalogCodecs.PLACEMENT + name))
                .map(PlacementReport::decode);
    }

    Mono<Placement> local(String name) {
        return client.flatMap(catalog -> catalog.read(CatalogCodecs.PLACEMENT + name, ReadMode.local(ReadToken.at(0))))
                .map(PlacementReport::decode);
    }

    Mono<List<MemberReport>> reports() {
        return client.flatMap(catalog -> MemberReport.from(catalog.admin(), null));
    }

    /** Like {@link #placementsUntil}, after a command that goes on if this fails. */
    Flux<Placement> progress(Predicate<Placement> isDone) {
        return placementsUntil(isDone).onErrorMap(UnfinishedChange::markEvenRefusal);
    }

    Flux<Placement> placementsUntil(Predicate<Placement> isDone) {
        return polls("").distinctUntilChanged().takeUntil(isDone);
    }

    /** Like {@link #untilNoneLeft}, after a command that goes on if this fails. */
    Mono<Void> await(String name, ToLongFunction<Placement> left) {
        return untilNoneLeft(name, left).onErrorMap(UnfinishedChange::markEvenRefusal);
    }

    /** Completes when nothing is left. If that number stays the same for too long, fails with the problems. */
    Mono<Void> untilNoneLeft(String name, ToLongFunction<Placement> left) {
        Mono<Long> stalled = read(name)
                .flatMap(now -> Mono.error(new RaftException.Unavailable(
                        "No progress for " + PROGRESS_TIMEOUT.toSeconds() + " s; repeat the call to wait longer"
                                + now.problems().stream()
                                        .limit(5)
                                        .map(problem -> ". " + problem)
                                        .collect(Collectors.joining()))));
        return polls(name)
                .map(left::applyAsLong)
                .distinctUntilChanged()
                .takeUntil(count -> count == 0)
                .timeout(PROGRESS_TIMEOUT, stalled, timers)
                .then();
    }

    /** Once it has had an answer, it outlasts a time without a leader. */
    private Flux<Placement> polls(String name) {
        return read(name)
                .concatWith(read(name)
                        .onErrorComplete(RaftException.Unavailable.class)
                        .delaySubscription(POLL_INTERVAL, timers)
                        .repeat());
    }

    static <T> long count(Collection<T> all, Predicate<T> condition) {
        return all.stream().filter(condition).count();
    }
}
