package io.github.reactiveraft.recipes.bucket4j;

import io.github.bucket4j.BucketExceptions;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.AbstractProxyManagerBuilder;
import io.github.bucket4j.distributed.proxy.generic.compare_and_swap.AbstractCompareAndSwapBasedProxyManager;
import io.github.bucket4j.distributed.proxy.generic.compare_and_swap.AsyncCompareAndSwapOperation;
import io.github.bucket4j.distributed.proxy.generic.compare_and_swap.CompareAndSwapOperation;
import io.github.bucket4j.distributed.remote.RemoteBucketState;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.ReplicatedMap;
import io.github.reactiveraft.recipes.Versioned;
import io.github.reactiveraft.recipes.internal.BlockingWait;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import reactor.core.publisher.Mono;

/**
 * A Bucket4j proxy manager that stores buckets in a {@link ReplicatedMap}, and updates them by compare-and-set. Buckets
 * are refilled according to the clients' clocks, and expire according to the cluster's clock (the log time). Keys are
 * strings of up to 1,024 characters; use {@link #withMapper} for keys of other types.
 *
 * <p>Synchronous calls block, and throw {@link IllegalStateException} on an event loop. The futures of {@link #asAsync}
 * complete on threads that must not block. A failure of the cluster is a {@link RaftException}.
 */
public final class RaftProxyManager extends AbstractCompareAndSwapBasedProxyManager<String> {

    /** The map's limit. A bucket that must live longer stays. */
    private static final Duration LONGEST_LIFE = Duration.ofDays(3_650);

    private final ReplicatedMap<byte[]> buckets;
    private final ExpirationAfterWriteStrategy expiry;

    private RaftProxyManager(Builder builder) {
        super(builder.getClientSideConfig());
        this.buckets = builder.buckets;
        this.expiry = builder.getExpirationAfterWrite().orElseGet(ExpirationAfterWriteStrategy::none);
    }

    /**
     * Returns a builder for a proxy manager that stores its buckets in the named map.
     *
     * @param expiry when buckets expire, usually
     *     {@link ExpirationAfterWriteStrategy#basedOnTimeForRefillingBucketUpToMax}. It has no default, because buckets
     *     that never expire use up the quota that all recipes share
     */
    public static Builder builder(Recipes recipes, String mapName, ExpirationAfterWriteStrategy expiry) {
        return new Builder(recipes.map(mapName, Codec.bytes()))
                .expirationAfterWrite(Objects.requireNonNull(expiry, "expiry"));
    }

    /** Builds a {@link RaftProxyManager}, with Bucket4j's usual options. */
    public static final class Builder extends AbstractProxyManagerBuilder<String, RaftProxyManager, Builder> {

        private final ReplicatedMap<byte[]> buckets;

        private Builder(ReplicatedMap<byte[]> buckets) {
            this.buckets = buckets;
        }

        @Override
        public boolean isExpireAfterWriteSupported() {
            return true;
        }

        @Override
        public RaftProxyManager build() {
            return new RaftProxyManager(this);
        }
    }

    @Override
    public boolean isAsyncModeSupported() {
        return true;
    }

    @Override
    public boolean isExpireAfterWriteSupported() {
        return true;
    }

    @Override
    public void removeProxy(String key) {
        BlockingWait.await(remove(key));
    }

    @Override
    protected CompletableFuture<Void> removeAsync(String key) {
        return remove(key).toFuture();
    }

    private Mono<Void> remove(String key) {
        return within(
                getClientSideConfig().getRequestTimeoutNanos(),
                buckets.remove(key).then());
    }

    @Override
    protected CompareAndSwapOperation beginCompareAndSwapOperation(String key) {
        Update update = new Update(key);
        return new CompareAndSwapOperation() {
            @Override
            public Optional<byte[]> getStateData(Optional<Long> nanosLeft) {
                return BlockingWait.await(within(nanosLeft, update.read()));
            }

            @Override
            public boolean compareAndSwap(byte[] old, byte[] bytes, RemoteBucketState state, Optional<Long> nanosLeft) {
                return BlockingWait.await(within(nanosLeft, update.write(bytes, state)))
                        .isPresent();
            }
        };
    }

    @Override
    protected AsyncCompareAndSwapOperation beginAsyncCompareAndSwapOperation(String key) {
        Update update = new Update(key);
        return new AsyncCompareAndSwapOperation() {
            @Override
            public CompletableFuture<Optional<byte[]>> getStateData(Optional<Long> nanosLeft) {
                return within(nanosLeft, update.read()).singleOptional().toFuture();
            }

            @Override
            public CompletableFuture<Boolean> compareAndSwap(
                    byte[] old, byte[] bytes, RemoteBucketState state, Optional<Long> nanosLeft) {
                return within(nanosLeft, update.write(bytes, state))
                        .hasElement()
                        .toFuture();
            }
        };
    }

    private <T> Mono<T> within(Optional<Long> nanosLeft, Mono<T> call) {
        if (nanosLeft.isEmpty()) {
            return call;
        }
        long whole = getClientSideConfig().getRequestTimeoutNanos().orElseThrow();
        return call.timeout(
                Duration.ofNanos(nanosLeft.get()),
                Mono.error(() -> BucketExceptions.timeoutReached(whole, whole)),
                SharedSchedulers.timers());
    }

    /** One call on a bucket. Bucket4j reads and writes in turn until a write succeeds. */
    private final class Update {

        private static final long ABSENT = 0;

        private final String key;
        private volatile long version;

        Update(String key) {
            this.key = key;
        }

        Mono<byte[]> read() {
            return buckets.get(key)
                    .doOnSuccess(found -> version = found == null ? ABSENT : found.version())
                    .map(Versioned::value);
        }

        /** Empty if the bucket has changed since it was read. */
        Mono<Long> write(byte[] bytes, RemoteBucketState state) {
            long millis = expiry.calculateTimeToLiveMillis(state, getClientSideTime());
            if (millis < 0 || millis > LONGEST_LIFE.toMillis()) {
                return version == ABSENT ? buckets.putIfAbsent(key, bytes) : buckets.replace(key, version, bytes);
            }
            Duration life = Duration.ofMillis(Math.max(1, millis));
            return version == ABSENT
                    ? buckets.putIfAbsent(key, bytes, life)
                    : buckets.replace(key, version, bytes, life);
        }
    }
}
