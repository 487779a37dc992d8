package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.recipes.AtomicCounter;
import io.github.reactiveraft.recipes.DelayedQueue;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.LeaseLostException;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.ReplicatedMap;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.load.Application;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The recipes: a counter, a queue, locks, a semaphore, and a chain that is kept in a map by compare-and-set. */
final class RecipeWorkload implements Workload {
    private static final int LOCK_COUNT = 8;
    private static final int PERMIT_COUNT = 3;
    private static final Duration SOON = Duration.ofMillis(300);

    private final Callers callers;
    private final Duration sessionTimeout;
    private final Set<Long> counts = new HashSet<>();
    private final Map<Long, Long> itemsByValue = new HashMap<>();
    private final SortedSet<Long> undelivered = new TreeSet<>();
    private final Set<Long> delivered = new HashSet<>();
    private final Set<Long> refusedValues = new HashSet<>();
    private final Map<String, Lease> lastHolders = new TreeMap<>();
    private final List<Lease> permits = new ArrayList<>();
    private final Set<Long> replacedVersions = new HashSet<>();
    private long highestCount;

    /** The additions that were begun, and not refused. */
    private long mostCount;

    private long highestVersion;
    private long lastValue;
    private int judgedCount;

    RecipeWorkload(Callers callers) {
        this.callers = callers;
        this.sessionTimeout = Duration.ofSeconds(DensePlan.any(callers.random(), 3, 15));
    }

    @Override
    public int groupCount() {
        return 1;
    }

    @Override
    public StateMachine<?, ?, ?> machine(@Nullable GroupId group) {
        return new RecipeMachine();
    }

    @Override
    public Application connect(HostClient client) {
        return new Caller(Recipes.builder(client.group(NAME, new RecipeMachine()))
                .sessionTimeout(sessionTimeout)
                .description(NAME)
                .timers(callers.timers())
                .blockingScheduler(callers.simulation().pool(2))
                .build());
    }

    @Override
    public Optional<String> unfinished() {
        return undelivered.isEmpty()
                ? Optional.empty()
                : Optional.of(undelivered.size() + " items were never delivered, such as " + undelivered.first());
    }

    @Override
    public int judgedCount() {
        return judgedCount;
    }

    private void require(boolean holds, Supplier<String> otherwise) {
        judgedCount++;
        if (!holds) {
            // Thrown in a handler or in guarded work, it would pass for a failure of the application.
            callers.simulation().fail(Finding.safety(otherwise.get()));
        }
    }

    private void onCount(long count, long least) {
        require(
                count >= least && count <= mostCount,
                () -> "The counter is " + count + ", and not " + least + " to " + mostCount);
        highestCount = Math.max(highestCount, count);
    }

    private void onItem(long value, long item) {
        long first = itemsByValue.computeIfAbsent(value, absent -> item);
        require(
                first == item,
                () -> "The value " + value + " was offered once, but is in the items " + first + " and " + item);
        require(!refusedValues.contains(value), () -> "The offer of " + value + " was refused, but is in the queue");
    }

    private void onHeld(String lock, Lease lease) {
        Lease before = lease.isHeld() ? lastHolders.put(lock, lease) : null;
        require(
                before == null || (!before.isHeld() && before.token() < lease.token()),
                () -> "The lock " + lock + " is held with " + lease + " beside or after " + before);
    }

    private void onPermit(Lease lease) {
        permits.add(lease);
        permits.removeIf(held -> !held.isHeld());
        require(permits.size() <= PERMIT_COUNT, () -> "The semaphore has too many holders: " + permits);
    }

    /** Each subscription to a recipe's call is a new operation, so each attempt is judged by itself. */
    private final class Caller implements Application {
        private final Recipes recipes;
        private final AtomicCounter counter;
        private final DelayedQueue<Long> queue;
        private final ReplicatedMap<Long> map;

        Caller(Recipes recipes) {
            this.recipes = recipes;
            this.counter = recipes.counter("counter");
            this.queue = recipes.queue("queue", Codec.int64());
            this.map = recipes.map("map", Codec.int64());
        }

        @Override
        public Mono<?> operate() {
            int kind = callers.random().nextInt(100);
            Mono<?> operation = switch (kind) {
                case 0, 1 -> callers.impatiently(Mono.defer(this::offer));
                case 2, 3 -> hold("lock " + callers.random().nextInt(LOCK_COUNT));
                case 4 ->
                    recipes.semaphore("semaphore", PERMIT_COUNT)
                            .permits(1)
                            .tryGuard(SOON, lease -> work(() -> onPermit(lease)));
                case 5, 6 -> map.put("key " + callers.random().nextInt(50), 0L, SOON);
                case 7, 8, 9, 10 -> replace();
                default -> kind < 30 ? get() : callers.impatiently(Mono.defer(this::add));
            };
            return tolerant(operation);
        }

        private <T> Mono<T> tolerant(Mono<T> call) {
            return call.onErrorComplete(failure -> Callers.mayHappen(failure) || failure instanceof LeaseLostException);
        }

        private Mono<Long> add() {
            long least = highestCount + 1;
            mostCount++;
            return counter.add(1)
                    .doOnNext(count -> {
                        onCount(count, least);
                        require(counts.add(count), () -> "Two additions have the result " + count);
                    })
                    .doOnError(Callers::isDefinite, refusal -> mostCount--);
        }

        private Mono<Long> get() {
            long least = highestCount;
            return counter.get().doOnNext(count -> onCount(count, least));
        }

        private Mono<Long> offer() {
            long value = ++lastValue;
            return queue.offer(value, callers.oneIn(2) ? Duration.ZERO : SOON)
                    .doOnNext(item -> {
                        onItem(value, item);
                        if (!delivered.contains(value)) {
                            undelivered.add(value);
                        }
                    })
                    .doOnError(Callers::isDefinite, refusal -> {
                        refusedValues.add(value);
                        require(
                                !itemsByValue.containsKey(value),
                                () -> "The offer of " + value + " is refused, but was delivered");
                    });
        }

        private Mono<Boolean> hold(String lock) {
            return recipes.lock(lock).tryGuard(SOON, lease -> work(() -> onHeld(lock, lease)));
        }

        private Mono<Boolean> work(Runnable check) {
            check.run();
            return Recipes.blocking(() -> {
                callers.simulation()
                        .spend(Duration.ofMillis(
                                callers.oneIn(100) ? 4_000 : callers.random().nextInt(20)));
                return true;
            });
        }

        private Mono<Long> replace() {
            long least = highestVersion;
            return map.get("head")
                    .doOnNext(found -> require(
                            found.version() >= least, () -> "A read shows " + found + " after the version " + least))
                    .flatMap(found -> map.replace("head", found.version(), found.value() + 1)
                            .doOnNext(next -> require(
                                    replacedVersions.add(found.version()), () -> found + " was replaced twice")))
                    .switchIfEmpty(Mono.defer(() -> least == 0 ? map.putIfAbsent("head", 0L) : Mono.empty()))
                    .doOnNext(version -> highestVersion = Math.max(highestVersion, version));
        }

        @Override
        public Mono<?> probe() {
            return tolerant(add().flatMap(added -> get()));
        }

        @Override
        public Mono<Void> background() {
            return callers.forEver(() -> queue.consume(SOON, item -> {
                onItem(item.value(), item.id());
                delivered.add(item.value());
                undelivered.remove(item.value());
                return callers.oneIn(20)
                        ? Mono.error(new IllegalStateException("The handler has failed"))
                        : Mono.empty();
            }));
        }
    }
}
