package io.github.reactiveraft.recipes;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.reactiveraft.recipes.bucket4j.RaftProxyManager;
import io.github.reactiveraft.recipes.shedlock.RaftLockProvider;
import io.github.reactiveraft.recipes.spring.RaftLock;
import io.github.reactiveraft.recipes.spring.RaftLockRegistry;
import java.time.Duration;
import java.util.function.LongConsumer;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.context.annotation.Bean;

/** What docs/recipes/adapters.md shows. The adapters have tests of their own. */
final class AdapterExamples {

    void payUnderALock(Recipes recipes, LongConsumer payment) {
        // snippet: registry
        RaftLockRegistry registry = new RaftLockRegistry(recipes);

        RaftLock lock = registry.obtain("invoice/17");
        lock.lock();
        try {
            payment.accept(lock.token());
        } finally {
            lock.unlock();
        }
        // end
    }

    // snippet: shedlock
    @Bean
    LockProvider lockProvider(Recipes recipes) {
        return new RaftLockProvider(recipes);
    }
    // end

    boolean takeAToken(Recipes recipes) {
        // snippet: bucket4j
        var expiry = ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(Duration.ofMinutes(1));
        RaftProxyManager buckets =
                RaftProxyManager.builder(recipes, "buckets", expiry).build();
        BucketConfiguration hundredAnHour = BucketConfiguration.builder()
                .addLimit(limit -> limit.capacity(100).refillGreedy(100, Duration.ofHours(1)))
                .build();

        Bucket bucket = buckets.getProxy("customer-42", () -> hundredAnHour);
        boolean isAllowed = bucket.tryConsume(1);
        // end
        return isAllowed;
    }
}
