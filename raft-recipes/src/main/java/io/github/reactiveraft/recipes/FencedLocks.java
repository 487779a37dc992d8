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
 * Several locks for one piece of work. They are taken one after the other in the order of their names, so callers
 * cannot deadlock, in whichever order they name them. A caller holds the first locks while it waits for the next.
 *
 * <p>That order does not cover a lock that the caller holds already, or one that the work takes later.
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

    /** Like {@link FencedLock#guard(Mono)}, with all the locks. The loss of any of them cancels the work. */
    public <T> Mono<T> guard(Mono<T> work) {
        return guard(leases -> work);
    }

    /** Like {@link #guard(Mono)}, for work that needs the tokens. It gets the lease of each name. */
    public <T> Mono<T> guard(Function<Map<String, Lease>, ? extends Mono<T>> work) {
        return guarded((lock, inner) -> lock.guard(inner), work);
    }

    /**
     * Like {@link #guard(Function)}, but waits at most this long for all locks together. Empty if the work was not run.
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
