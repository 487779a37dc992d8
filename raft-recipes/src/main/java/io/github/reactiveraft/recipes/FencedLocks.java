package io.github.reactiveraft.recipes;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Several locks that are held together for one piece of work. Get it from {@link Recipes#locks(String...)}. The locks
 * are always acquired in the sorted order of their names, so callers that list them in different orders cannot
 * deadlock. A caller holds the first locks while it waits for the next.
 *
 * <p>A deadlock is still possible with a lock that the caller already holds, or that the work acquires later.
 */
public final class FencedLocks {
    static final int MOST_LOCKS = 64;

    private final List<Map.Entry<String, FencedLock>> locks;
    private final Scheduler clock;

    FencedLocks(NavigableMap<String, FencedLock> locks, Scheduler clock) {
        Limits.check("The number of locks", locks.size(), 1, MOST_LOCKS);
        this.locks = List.copyOf(locks.entrySet());
        this.clock = clock;
    }

    /** One way to hold one lock during some work. */
    private interface Guard<T> extends BiFunction<FencedLock, Function<Lease, Mono<T>>, Mono<T>> {}

    /**
     * Runs the work while holding all the locks, like {@link FencedLock#guard(Mono)}. Losing any of them cancels the
     * work.
     */
    public <T> Mono<T> guard(Mono<T> work) {
        return guard(leases -> work);
    }

    /**
     * Runs work under all the locks like {@link #guard(Mono)}, and passes it their leases by lock name, so that it can
     * use their fencing tokens.
     */
    public <T> Mono<T> guard(Function<Map<String, Lease>, ? extends Mono<T>> work) {
        return guarded((lock, inner) -> lock.guard(inner), work);
    }

    /**
     * Runs work under all the locks like {@link #guard(Function)}, but waits at most this long for them in total.
     * Completes empty if they were not acquired in time, or if the work emits nothing.
     */
    public <T> Mono<T> tryGuard(Duration longestWait, Function<Map<String, Lease>, ? extends Mono<T>> work) {
        return UserCodeBoundary.around(Mono.defer(() -> {
            Limits.millis("The time to wait", longestWait);
            long start = clock.now(TimeUnit.NANOSECONDS);
            return guarded(
                    (lock, inner) -> {
                        Duration left = longestWait.minusNanos(clock.now(TimeUnit.NANOSECONDS) - start);
                        return lock.tryGuard(left.isNegative() ? Duration.ZERO : left, inner);
                    },
                    work);
        }));
    }

    /** A loss before the work has begun only costs the place in line, as it does for a single lock. */
    private <T> Mono<T> guarded(Guard<T> guard, Function<Map<String, Lease>, ? extends Mono<T>> work) {
        return UserCodeBoundary.around(Mono.defer(() -> {
            AtomicBoolean hasBegun = new AtomicBoolean();
            Function<Map<String, Lease>, Mono<T>> begin = leases -> {
                hasBegun.set(true);
                return work.apply(leases);
            };
            return Mono.defer(() -> takeRest(Map.of(), guard, begin))
                    .retryWhen(UserCodeBoundary.retryAfter(
                            failure -> failure instanceof LeaseLostException && !hasBegun.get()));
        }));
    }

    private <T> Mono<T> takeRest(Map<String, Lease> held, Guard<T> guard, Function<Map<String, Lease>, Mono<T>> work) {
        if (held.size() == locks.size()) {
            return work.apply(Collections.unmodifiableMap(held));
        }
        Map.Entry<String, FencedLock> next = locks.get(held.size());
        return guard.apply(next.getValue(), lease -> {
            Map<String, Lease> more = new TreeMap<>(held);
            more.put(next.getKey(), lease);
            return takeRest(more, guard, work);
        });
    }
}
