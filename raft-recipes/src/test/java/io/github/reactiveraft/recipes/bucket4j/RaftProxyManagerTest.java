package io.github.reactiveraft.recipes.bucket4j;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.TimeoutException;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.RealNode;
import io.github.reactiveraft.recipes.Recipes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class RaftProxyManagerTest {

    private static final BucketConfiguration DAILY = tenIn(Duration.ofDays(1));

    @AutoClose
    private final RealNode node = new RealNode();

    private final RaftProxyManager manager = builder(node.recipes()).build();

    private static RaftProxyManager.Builder builder(Recipes recipes) {
        return RaftProxyManager.builder(
                recipes,
                "buckets",
                ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(Duration.ofMinutes(1)));
    }

    private static BucketConfiguration tenIn(Duration period) {
        return BucketConfiguration.builder()
                .addLimit(limit -> limit.capacity(10).refillGreedy(10, period))
                .build();
    }

    private static CompletableFuture<Boolean> consumeAsync(RaftProxyManager manager) {
        return manager.asAsync()
                .getProxy("key", () -> CompletableFuture.completedFuture(DAILY))
                .tryConsume(1);
    }

    @Test
    void concurrentClientsGetEachTokenOnce() {
        List<CompletableFuture<Boolean>> calls = Stream.generate(
                        () -> consumeAsync(builder(node.recipes()).build()))
                .limit(25)
                .toList();

        assertThat(calls).filteredOn(CompletableFuture::join).hasSize(10);
        assertThat(manager.getProxy("key", () -> DAILY).tryConsume(1)).isFalse();
    }

    @Test
    void bucketThatGoesBetweenReadAndWriteIsMadeAnew() {
        assertThat(manager.getProxy("key", () -> DAILY).tryConsume(5)).isTrue();
        Mono<Void> removedOnce =
                Mono.fromFuture(() -> manager.asAsync().removeProxy("key")).cache();
        Bucket bucket =
                builder(node.recipes(removedOnce::then)).maxRetries(3).build().getProxy("key", () -> DAILY);

        assertThat(bucket.tryConsume(1)).isTrue();
        assertThat(bucket.getAvailableTokens()).isEqualTo(9);
    }

    @Test
    void bucketExpiresAfterItsLastWriteIsRefilled() {
        BucketConfiguration oneAMinute = tenIn(Duration.ofMinutes(10));
        for (String key : List.of("once", "twice", "twice")) {
            assertThat(manager.getProxy(key, () -> oneAMinute).tryConsume(1)).isTrue();
        }

        node.skip(Duration.ofSeconds(150));
        assertThat(manager.getProxyConfiguration("once")).isEmpty();
        assertThat(manager.getProxyConfiguration("twice")).isPresent();
        node.skip(Duration.ofSeconds(31));
        assertThat(manager.getProxyConfiguration("twice")).isEmpty();
    }

    @Test
    void bucketWithNoOrAVeryLongLifeStaysUntilRemoved() {
        for (ExpirationAfterWriteStrategy expiry : List.of(
                ExpirationAfterWriteStrategy.none(),
                ExpirationAfterWriteStrategy.fixedTimeToLive(Duration.ofDays(10_000)))) {
            Bucket bucket = RaftProxyManager.builder(node.recipes(), "buckets", expiry)
                    .build()
                    .getProxy("key", () -> DAILY);
            assertThat(bucket.tryConsume(4)).isTrue();
            assertThat(bucket.tryConsume(6)).isTrue();

            node.skip(Duration.ofMinutes(3));
            assertThat(bucket.getAvailableTokens()).isZero();
            manager.removeProxy("key");
            assertThat(manager.getProxyConfiguration("key")).isEmpty();
        }
    }

    @Test
    void requestTimeoutEndsCallsWithoutAnAnswer() {
        RaftProxyManager silent = builder(node.recipes(command -> Mono.never()))
                .requestTimeout(Duration.ofMillis(30))
                .build();

        assertThatThrownBy(() -> silent.getProxy("key", () -> DAILY).tryConsume(1))
                .isInstanceOf(TimeoutException.class);
        assertThatThrownBy(() -> consumeAsync(silent).join()).hasCauseInstanceOf(TimeoutException.class);
        assertThatThrownBy(() -> silent.removeProxy("key")).isInstanceOf(TimeoutException.class);
    }

    @Test
    void writeWithUnknownOutcomeIsNotRepeated() {
        RaftException unknown = new RaftException.OutcomeUnknown("No answer", null);
        RaftProxyManager deaf = builder(node.recipes(command -> command.then(Mono.error(unknown))))
                .build();

        assertThatThrownBy(() -> deaf.getProxy("key", () -> DAILY).tryConsume(1))
                .isSameAs(unknown);
        assertThatThrownBy(() -> consumeAsync(deaf).join()).hasCause(unknown);
        assertThat(manager.getProxy("key", () -> DAILY).getAvailableTokens()).isEqualTo(8);
    }
}
