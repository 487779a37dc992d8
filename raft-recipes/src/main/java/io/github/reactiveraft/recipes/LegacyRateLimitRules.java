package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Growth;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.TokenBucketRules.Bucket;
import io.github.reactiveraft.recipes.TokenBucketRules.Rate;
import io.github.reactiveraft.recipes.TokenBucketRules.Take;
import io.github.reactiveraft.recipes.internal.Bookkeeping;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Rate limits of command version 1, which {@link TokenBucketRules} succeeds. They use the generic cell rate algorithm:
 * permits cost time, and the log's time pays the debt off. A limiter without debt takes no room.
 */
@Bookkeeping
final class LegacyRateLimitRules {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private LegacyRateLimitRules() {}

    /** @param at the log's time at which the debt was so many nanoseconds */
    record Debt(String name, long at, long nanos) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(name);
        }

        @Override
        public long expiresAt() {
            return TokenBucketRules.cleanupAfter(at + toMillis(nanos));
        }

        long nanosAt(long time) {
            return time - at >= toMillis(nanos) ? 0 : nanos - (time - at) * NANOS_PER_MILLI;
        }
    }

    /**
     * Answers with the milliseconds until the permits may be used; or with -1, and takes nothing, if that is too long.
     *
     * @param cost of the permits, in nanoseconds
     * @param burst the debt that needs no waiting, in nanoseconds
     * @param longestWait in milliseconds
     */
    record Reserve(String name, long cost, long burst, long longestWait) implements Command<Numeric> {
        Reserve {
            Limits.checkName(name);
            Limits.check("A burst in nanoseconds", burst, 1, 2 * Limits.LONGEST_TIME.toNanos());
            Limits.check("A cost in nanoseconds", cost, 1, burst);
            Limits.checkMillis(longestWait);
        }

        @Override
        public Numeric apply(RecipeState store) {
            Optional<Take> shared = translate(store, this);
            if (shared.isPresent()) {
                TokenBucketRules.Decided decided = shared.get().apply(store);
                return new Numeric(decided.isAllowed() ? decided.millis() : -1);
            }
            Optional<Debt> old = store.table(Debt.class).get(RowKey.of(name));
            long debt = cost + old.map(row -> row.nanosAt(store.now())).orElse(0L);
            long wait = toMillis(Math.max(0, debt - burst));
            if (wait > longestWait) {
                return new Numeric(-1);
            }
            if (old.isEmpty()) {
                QuotaRules.requireSpaceForData(store);
            }
            store.put(new Debt(name, store.now(), debt));
            return new Numeric(wait);
        }

        @Override
        public List<String> touched() {
            return List.of(name);
        }

        @Override
        public Growth growth() {
            return Growth.COUNT;
        }
    }

    /** The same call for a cluster that is still at command version 1. */
    static Reserve reserve(Take take) {
        long each = nanosPerPermit(take.rate());
        return new Reserve(take.name(), take.permits() * each, take.rate().capacity() * each, take.longestWait());
    }

    /** The same call for a bucket with its rate, so that clients of release 0.2 share the limit with newer ones. */
    private static Optional<Take> translate(RecipeState store, Reserve old) {
        return store.table(Bucket.class).named(RowKey.of(old.name())).stream()
                .map(Bucket::rate)
                .filter(rate ->
                        rate.capacity() * nanosPerPermit(rate) == old.burst() && old.cost() % nanosPerPermit(rate) == 0)
                .findFirst()
                .map(rate -> new Take(old.name(), rate, old.cost() / nanosPerPermit(rate), old.longestWait()));
    }

    /** What is left of the debt of a name, in the units of a bucket. */
    static BigInteger debtFor(RecipeState store, String name, Rate rate) {
        return store.table(Debt.class)
                .get(RowKey.of(name))
                .map(debt -> debt.nanosAt(store.now()))
                .map(nanos -> (nanos + nanosPerPermit(rate) - 1) / nanosPerPermit(rate))
                .map(used -> rate.cost(Math.min(used, rate.capacity())))
                .orElse(BigInteger.ZERO);
    }

    /** Returns whether the name had a debt. */
    static boolean removeDebt(RecipeState store, String name) {
        return store.table(Debt.class).remove(RowKey.of(name)).isPresent();
    }

    /** It is rounded up, so that the rate is never exceeded. */
    private static long nanosPerPermit(Rate rate) {
        return (rate.period() * NANOS_PER_MILLI + rate.capacity() - 1) / rate.capacity();
    }

    /** Rounds up. */
    private static long toMillis(long nanos) {
        return (nanos + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI;
    }
}
