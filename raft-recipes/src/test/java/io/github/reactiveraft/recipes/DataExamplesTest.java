package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the pages in docs/recipes show about maps, values, counters, queues and rate limiters. */
@ExtendWith(RaftClusterExtension.class)
class DataExamplesTest {

    private final List<String> mailsSent = new ArrayList<>();
    private RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster;
    private Recipes recipes;

    @BeforeEach
    void start(RaftClusters clusters) {
        cluster = clusters.simulated(RecipeMachine::new);
        recipes = Recipes.over(cluster.backgroundClient("c"), Duration.ofSeconds(10), cluster.scheduler());
    }

    @Test
    void keysAreWrittenReplacedAndCopied() {
        // snippet: map
        ReplicatedMap<String> settings = recipes.map("settings", Codec.utf8());
        Mono<Long> version = settings.put("colour", "green");
        Mono<String> colour = settings.get("colour").map(Versioned::value);
        // end
        // snippet: replace
        Mono<Boolean> isReplaced = settings.get("colour")
                .flatMap(old -> settings.replace("colour", old.version(), "dark " + old.value()))
                .hasElement();
        // end
        // snippet: expire
        Mono<Long> announced = settings.put("banner", "Maintenance at noon", Duration.ofHours(2));
        // end
        // snippet: watch
        Map<String, String> copy = new ConcurrentHashMap<>();
        Flux<MapChange<String>> copying = settings.watch()
                .doFirst(copy::clear)
                .doOnNext(change -> change.value()
                        .ifPresentOrElse(value -> copy.put(change.key(), value), () -> copy.remove(change.key())));
        // end

        assertThat(run(version.then(colour))).isEqualTo("green");
        assertThat(run(isReplaced)).isTrue();
        assertThat(run(announced.then(copying.take(2).count()))).isEqualTo(2);
        assertThat(copy).isEqualTo(Map.of("colour", "dark green", "banner", "Maintenance at noon"));
    }

    @Test
    void aValueIsUpdated() {
        // snippet: value
        AtomicValue<Long> highestBid = recipes.atomicValue("highest-bid", Codec.int64());
        Mono<Long> afterMyBid = highestBid.updateAndGet(0L, highest -> Math.max(highest, 250));
        // end

        assertThat(run(afterMyBid)).isEqualTo(250);
    }

    @Test
    void countersCountAndIdsAreUnique() {
        // snippet: counter
        AtomicCounter visits = recipes.counter("visits");
        Mono<Long> afterThisVisit = visits.add(1);
        Mono<Long> total = visits.get();
        // end
        // snippet: ids
        IdRanges orderIds = recipes.ids("orders");
        Mono<IdRanges.Range> range = orderIds.reserve(1_000);
        Flux<Long> oneByOne = orderIds.stream(1_000);
        // end

        assertThat(run(afterThisVisit.then(total))).isEqualTo(1);
        assertThat(run(range)).isEqualTo(new IdRanges.Range(1, 1_000));
        assertThat(run(oneByOne.next())).isEqualTo(1_001);
    }

    @Test
    void itemsAreHandledOrCancelled() {
        // snippet: queue
        DelayedQueue<String> mails = recipes.queue("mails", Codec.utf8());
        Mono<Long> id = mails.offer("welcome");
        Flux<Delivery<String>> sent = mails.consume(Duration.ofSeconds(30), delivery -> send(delivery.value()));
        // end
        // snippet: delay
        Mono<Long> reminderId = mails.offer("reminder", Duration.ofDays(3));
        Mono<Boolean> isCancelled = reminderId.flatMap(mails::cancel);
        // end
        // snippet: dead-letters
        DelayedQueue<String> undeliverable = recipes.queue("undeliverable", Codec.utf8());
        Flux<Delivery<String>> sentOrGivenUp = mails.withDeliveryLimit(5, undeliverable)
                .consume(Duration.ofSeconds(30), delivery -> send(delivery.value()));
        // end

        assertThat(run(isCancelled)).isTrue();
        assertThat(run(id.then(id)
                        .thenMany(sent.next())
                        .concatWith(sentOrGivenUp.next())
                        .count()))
                .isEqualTo(2);
        assertThat(mailsSent).containsExactly("welcome", "welcome");
    }

    @Test
    void aRateIsKept() {
        // snippet: rate
        RateLimiter limiter = recipes.rateLimiter("api/customer-42", 100, Duration.ofHours(1));
        Mono<Boolean> isAllowed = limiter.tryAcquire(1);
        // end
        // snippet: retry-after
        Mono<Duration> retryAfter =
                limiter.attempt(60).filter(decision -> !decision.isAllowed()).map(RateDecision::retryAfter);
        // end

        assertThat(run(isAllowed)).isTrue();
        assertThat(run(retryAfter.then(retryAfter))).isBetween(Duration.ofMinutes(12), Duration.ofMinutes(13));
    }

    private <T> T run(Mono<T> call) {
        return cluster.drive(call).blockOptional().orElseThrow();
    }

    private Mono<Void> send(String mail) {
        return Mono.fromRunnable(() -> mailsSent.add(mail));
    }
}
