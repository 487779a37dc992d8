package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Growth;
import io.github.reactiveraft.recipes.internal.Bookkeeping;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Rate limits from command version 2 on, counted in permits and without rounding. A name has one bucket for each rate
 * that clients use, and each permit is taken from all of them. So every client is held to its own rate from its first
 * call on, also while the processes of an application change from one rate to another.
 */
@Bookkeeping
final class TokenBucketRules {
    /** For one name. One more replaces the bucket that would be removed next. */
    private static final int MOST_BUCKETS = 4;

    /** Paid debts are removed together, because each expiry may cost an entry of the log. */
    private static final long CLEANUP_MILLIS = 10_000;

    private TokenBucketRules() {}

    /** @param period in milliseconds */
    record Rate(long capacity, long period) {
        Rate {
            Limits.check("The period in milliseconds", period, 1, Limits.LONGEST_TIME.toMillis());
            Limits.check("The number of permits in this period", capacity, 1, TimeUnit.MILLISECONDS.toNanos(period));
        }

        /**
         * Debts are counted in such units that a permit costs {@code period}, and a millisecond pays {@code capacity}.
         */
        BigInteger cost(long permits) {
            return BigInteger.valueOf(permits).multiply(BigInteger.valueOf(period));
        }

        BigInteger after(long millis, BigInteger debt) {
            return debt.subtract(BigInteger.valueOf(millis).multiply(BigInteger.valueOf(capacity)))
                    .max(BigInteger.ZERO);
        }

        long permitsIn(BigInteger debt) {
            return divideUp(debt, period);
        }

        long millisToPay(BigInteger debt) {
            return divideUp(debt.max(BigInteger.ZERO), capacity);
        }

        private static long divideUp(BigInteger dividend, long divisor) {
            return dividend.add(BigInteger.valueOf(divisor - 1))
                    .divide(BigInteger.valueOf(divisor))
                    .longValue();
        }
    }

    /**
     * @param used the permits that were missing at the log's time {@code at}, rounded up
     * @param credit what that rounding has added to the debt
     * @param expiresAt follows only the calls with this rate, so a bucket that nobody uses goes away
     */
    record Bucket(String name, Rate rate, long at, long used, long credit, long expiresAt) implements Row {
        static Bucket of(String name, Rate rate, long at, BigInteger debt, long expiresAt) {
            long used = rate.permitsIn(debt);
            return new Bucket(
                    name, rate, at, used, rate.cost(used).subtract(debt).longValue(), expiresAt);
        }

        @Override
        public RowKey key() {
            return new RowKey(name, "", rate.capacity(), rate.period());
        }

        BigInteger debtAt(long time) {
            return rate.after(time - at, rate.cost(used).subtract(BigInteger.valueOf(credit)));
        }

        /** Takes permits that a client with another rate has got, as far as the bucket has them. */
        Bucket less(long permits, long time) {
            BigInteger debt = debtAt(time);
            return of(
                    name,
                    rate,
                    time,
                    debt.add(rate.cost(permits)).min(rate.cost(rate.capacity())).max(debt),
                    expiresAt);
        }

        /**
         * What a new bucket starts with: at most all its permits, less what the faster of both rates has paid since.
         */
        BigInteger debtFor(Rate other, long time) {
            return other.after(time - at, other.cost(Math.min(used, other.capacity())))
                    .min(other.cost(rate.permitsIn(debtAt(time))));
        }
    }

    /** @param millis until the permits may be used, or until they could be taken */
    record Decided(boolean isAllowed, long remaining, long millis) implements RecipeMessage, RateDecision {
        /** The log's time may run slower than a client's by 1 part in 200, and is rounded to milliseconds. */
        @Override
        public Duration retryAfter() {
            return isAllowed ? Duration.ZERO : Duration.ofMillis(millis).plusMillis(millis / 199 + 2);
        }
    }

    /**
     * @param permits 0 only asks
     * @param longestWait in milliseconds
     */
    record Take(String name, Rate rate, long permits, long longestWait) implements MessageTypes.SecondVersion<Decided> {
        Take {
            Limits.checkName(name);
            Limits.check("The number of permits", permits, 0, rate.capacity());
            Limits.checkMillis(longestWait);
        }

        @Override
        public Decided apply(RecipeState store) {
            List<Bucket> all = List.copyOf(store.table(Bucket.class).named(RowKey.of(name)));
            Optional<Bucket> own =
                    all.stream().filter(bucket -> bucket.rate().equals(rate)).findFirst();
            BigInteger before = own.map(bucket -> bucket.debtAt(store.now())).orElseGet(() -> inherited(store, all));
            BigInteger wanted = before.add(rate.cost(permits));
            long wait = rate.millisToPay(wanted.subtract(rate.cost(rate.capacity())));
            boolean isAllowed = wait <= longestWait;
            BigInteger debt = isAllowed ? wanted : before;
            if (permits > 0 && (isAllowed || own.isEmpty())) {
                if (own.isEmpty()) {
                    makeSpace(store, all);
                }
                for (Bucket bucket : List.copyOf(store.table(Bucket.class).named(RowKey.of(name)))) {
                    store.put(bucket.less(isAllowed ? permits : 0, store.now()));
                }
                store.put(Bucket.of(name, rate, store.now(), debt, cleanupAfter(store.now() + rate.millisToPay(debt))));
            }
            return new Decided(isAllowed, Math.max(0, rate.capacity() - rate.permitsIn(debt)), wait);
        }

        /** From the buckets of other rates, and from the debt that command version 1 has left. */
        private BigInteger inherited(RecipeState store, List<Bucket> others) {
            return others.stream()
                    .map(other -> other.debtFor(rate, store.now()))
                    .reduce(LegacyRateLimitRules.debtFor(store, name, rate), BigInteger::max);
        }

        private void makeSpace(RecipeState store, List<Bucket> others) {
            if (others.size() >= MOST_BUCKETS) {
                store.remove(Collections.min(others, Comparator.comparingLong(Bucket::expiresAt)));
            } else if (!LegacyRateLimitRules.removeDebt(store, name)) {
                QuotaRules.requireSpaceForData(store);
            }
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

    static long cleanupAfter(long time) {
        return (time / CLEANUP_MILLIS + 1) * CLEANUP_MILLIS;
    }
}
