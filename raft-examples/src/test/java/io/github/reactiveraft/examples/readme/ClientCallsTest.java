package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;
import reactor.test.StepVerifier;
import reactor.util.retry.Retry;

/** What docs/develop/client.md shows about commands, reads and watches. */
@ExtendWith(RaftClusterExtension.class)
class ClientCallsTest {

    @Test
    void commandIsExecutedOnceHoweverOftenItIsSubscribedTo(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Tally::new);
        RaftClient<Long, String, Long> client = cluster.client("c1");

        // snippet: submit
        Retry whileUnavailable = Retry.max(3).filter(RaftException.Unavailable.class::isInstance);
        Mono<Long> total = client.submit(5L).retryWhen(whileUnavailable);
        // end

        StepVerifier.create(total).expectNext(5L).verifyComplete();
        StepVerifier.create(total).expectNext(5L).verifyComplete();
    }

    @Test
    void everyCommandOfAStreamHasItsOutcome(RaftClusters clusters) {
        RaftClient<Long, String, Long> client = clusters.simulated(Tally::new).client("c1");
        Flux<String> lines = Flux.just("5", "five", "5");

        // snippet: outcomes
        Flux<Signal<Long>> outcomes = lines.flatMapSequential(
                line -> Mono.defer(() -> client.submit(Long.valueOf(line))).materialize());
        // end

        StepVerifier.create(outcomes.map(Signal::isOnNext))
                .expectNext(true, false, true)
                .verifyComplete();
    }

    @Test
    void readsAnswerFromTheState(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Tally::new);
        RaftClient<Long, String, Long> client = cluster.client("c1");
        StepVerifier.create(client.submit(5L)).expectNext(5L).verifyComplete();
        cluster.advance(Duration.ofSeconds(1));

        // snippet: read
        Mono<Long> latest = client.read("total");

        ReadToken token = ReadToken.start();
        Mono<Long> perhapsStale = client.read("total", ReadMode.local(token));
        // end

        StepVerifier.create(latest).expectNext(5L).verifyComplete();
        StepVerifier.create(perhapsStale).expectNext(5L).verifyComplete();
    }

    @Test
    void watchResumesAfterAStoredPosition(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Tally::new);
        RaftClient<Long, String, Long> client = cluster.client("c1");
        StepVerifier.create(cluster.submit(5L).then(cluster.submit(2L)))
                .expectNext(7L)
                .verifyComplete();
        Change<Long> change = Objects.requireNonNull(client.watch(1).blockFirst());

        // snippet: position
        String stored = change.position().toString();

        Flux<Change<Long>> resumed = client.watch(WatchPosition.parse(stored));
        // end

        StepVerifier.create(resumed.map(Change::value).take(1)).expectNext(7L).verifyComplete();
    }

    @Test
    void slowWatcherContinuesWithTheStateAfterCompacted(RaftClusters clusters) {
        RaftLimits noHistory = RaftLimits.defaults().withWatchBytes(0);
        RaftCluster<Long, String, Long> cluster =
                clusters.simulated(Tally::new, spec -> spec.settings(settings -> settings.limits(noHistory)));
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        Flux<Long> totals = totals(cluster.leader().raft().orElseThrow());

        StepVerifier.create(cluster.drive(totals.takeUntil(total -> total == 5)), 1)
                .expectNext(0L)
                .then(() -> Flux.range(0, 5).concatMap(n -> cluster.submit(1L)).blockLast())
                .thenRequest(Long.MAX_VALUE)
                .expectNextMatches(total -> total > 1)
                .thenConsumeWhile(total -> total <= 5)
                .verifyComplete();
    }

    // snippet: compacted
    /** The current total, then each later one. A subscriber that falls too far behind skips to the latest. */
    static Flux<Long> totals(RaftClient<Long, String, Long> client) {
        return Flux.defer(() -> {
            ReadToken token = ReadToken.start();
            return client.read("total", ReadMode.local(token))
                    .flatMapMany(total -> client.watch(token.index() + 1)
                            .doOnNext(change -> token.advance(change.index()))
                            .map(Change::value)
                            .startWith(total))
                    .retryWhen(Retry.indefinitely().filter(RaftException.Compacted.class::isInstance));
        });
    }
    // end
}
