package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SignalType;

/**
 * An ephemeral key that is written again in each new session. Each write is conditional on the version that was read
 * before it. Otherwise a delayed write of a lost session could take the key back, which would then end with that
 * session.
 */
final class KeptKey {
    private static final Logger LOG = LoggerFactory.getLogger(KeptKey.class);

    private final RecipeClient client;
    private final TransactionRules.Put put;

    KeptKey(RecipeClient client, TransactionRules.Put put) {
        this.client = client;
        this.put = put;
    }

    /** Emits the version of each write. A slow subscriber skips versions, so that it cannot hold up the next write. */
    Flux<Long> keep(LeaseAcquirer sessions) {
        return sessions.forever()
                .session()
                .flatMapMany(session -> currentVersion().flatMapMany(version -> keepIn(session, version)))
                .repeat()
                .retryWhen(client.throughOutages())
                .onBackpressureLatest();
    }

    private Mono<Long> currentVersion() {
        return client.read(() -> new MapRules.Get(put.map(), put.key()))
                .map(page -> page.entries().isEmpty()
                        ? MapRules.ABSENT
                        : page.entries().get(0).version());
    }

    /** Completes when the session ends, or at once if the key has another version by now. */
    private Flux<Long> keepIn(Session session, long version) {
        TransactionRules.Condition unchanged = new TransactionRules.HasVersion(put.map(), put.key(), version);
        // Cached, so that a cancellation during the write still learns which version to remove.
        Mono<Long> written = session.commit(List.of(), List.of(unchanged), List.of(put))
                .filter(answer -> answer > 0)
                .cache();
        return written.flatMapMany(
                        own -> Flux.just(own).concatWith(session.ended().then(Mono.empty())))
                .doFinally(signal -> {
                    if (signal == SignalType.CANCEL) {
                        written.flatMap(own -> session.insist(new MapRules.Remove(put.map(), put.key(), own)))
                                .subscribe(removed -> {}, this::leftToSession);
                    }
                });
    }

    private void leftToSession(Throwable failure) {
        LOG.warn(
                "A key of {} may stay until its session ends: {}",
                LogSanitizer.printable(put.map()),
                LogSanitizer.printable(failure.toString()));
    }
}
