package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/**
 * Each recipe beside a sequential model of it, over crashes, partitions and pauses. {@link ExclusionTest} covers
 * expiry.
 */
@Tag("slow")
class LinearizableRecipesTest {

    private static final String NOTHING = RecipeHistory.NOTHING;

    private final List<RecipeHistory<?>> histories = new ArrayList<>();
    private RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster;
    private RandomGenerator random;
    private long lastNumber;

    /** A few calls; the number is unique. */
    interface Round extends BiFunction<Recipes, Long, Mono<?>> {}

    @BeforeEach
    void start(RaftClusters clusters) {
        cluster = clusters.simulated(
                RecipeMachine::new, spec -> spec.wrongClocks().snapshots(new SnapshotPolicy(200, Long.MAX_VALUE, 10)));
        random = new SplittableRandom(cluster.seed());
    }

    @Seeds(2)
    void everyRecipeIsLinearizable() {
        OperatorRounds operator = new OperatorRounds(cluster, random);
        MapRounds maps = new MapRounds(random, aWhile());
        Supplier<Recipes> passing = newRecipesOver(cluster.backgroundClient("passing"));
        List<Round> rounds = List.of(
                permits("lock", 1, List.of(1), (recipes, count) -> recipes.lock("a")),
                permits(
                        "read-write lock",
                        9,
                        List.of(1, 1, 9),
                        (recipes, count) ->
                                count == 1 ? recipes.readWriteLock("b").readLock() : recipes.lock("b")),
                permits(
                        "semaphore",
                        3,
                        List.of(1, 2),
                        (recipes, count) -> recipes.semaphore("c", 3).permits(count)),
                latch(),
                service(),
                value(),
                map(),
                maps.transactions(history("transactions", Map.of())),
                maps.ephemeralKeys(history("ephemeral keys", NOTHING), passing),
                maps.fencedWrites(history("fenced writes", NOTHING), cluster.backgroundClient("late")),
                counter(),
                ids(),
                queue(),
                rateLimiter(),
                delayedItems(),
                resizedSemaphore(),
                severalLocks(),
                operator.revokedLocks(history("revoked locks", Map.of())),
                operator.revokedSessions(history("revoked sessions", Map.of())),
                operator.deadLetters(history("dead letters", 0L), aWhile()),
                operator.quota(history("quota", QuotaRules.DEFAULT_BYTES)));
        Mono<Long> calm = Mono.delay(Duration.ofSeconds(4), cluster.scheduler());
        Flux<Void> all = Flux.just("a", "b", "c")
                .map(name -> new Application(cluster, name, Duration.ofMinutes(2)))
                .flatMap(application -> Mono.when(
                        calm.then(application.faults(random, Duration.ofSeconds(2), cluster.scheduler())),
                        Flux.fromIterable(rounds)
                                .flatMap(round -> aWhile().flatMap(
                                                waited -> round.apply(application.recipes, ++lastNumber))
                                        .onErrorComplete(RecipeClient::mayPass)
                                        .repeat())));

        StepVerifier.create(cluster.drive(all.takeUntilOther(calm.then(cluster.chaos(Duration.ofSeconds(20))))))
                .verifyComplete();

        histories.forEach(RecipeHistory::check);
    }

    @Tag("sweep")
    @Seeds(300)
    void withManySeeds() {
        everyRecipeIsLinearizable();
    }

    private Round permits(
            String recipe, int capacity, List<Integer> counts, BiFunction<Recipes, Integer, FencedLock> lock) {
        RecipeHistory<List<Long>> history = history(recipe, List.of());
        return (recipes, id) -> {
            int count = counts.get(random.nextInt(counts.size()));
            Predicate<List<Long>> fits = taken -> taken.size() + count <= capacity;
            List<Lease> got = new ArrayList<>();
            return history.write(
                            "acquire " + id,
                            lock.apply(recipes, count)
                                    .tryAcquire()
                                    .doOnNext(got::add)
                                    .hasElement(),
                            fits::test,
                            taken -> fits.test(taken) ? plus(taken, id, count) : taken)
                    .doOnError(failure -> history.begin("withdraw " + id, taken -> NOTHING, taken -> minus(taken, id)))
                    .filter(isGranted -> isGranted)
                    .delayUntil(granted -> aWhile())
                    .flatMap(granted -> history.write(
                            "release " + id, got.get(0).release(), taken -> NOTHING, taken -> minus(taken, id)));
        };
    }

    private Round latch() {
        RecipeHistory<String> history = history("leader latch", NOTHING);
        return (recipes, id) -> {
            LeaderLatch latch = recipes.leaderLatch("d");
            Consumer<Object> elected =
                    history.begin("lead " + id, NOTHING::equals, leader -> leader.equals(NOTHING) ? "c" + id : leader);
            return latch.lead("c" + id, lease -> {
                        elected.accept(true);
                        return aWhile().map(
                                        led -> history.begin("resign " + id, ("c" + id)::equals, leader -> NOTHING));
                    })
                    .single()
                    .doOnNext(resigned -> resigned.accept(true))
                    .then(history.read(latch.leader(), leader -> leader));
        };
    }

    private Round service() {
        RecipeHistory<List<Long>> history = history("service", List.of());
        return (recipes, id) -> {
            ServiceInstances<Long> service = recipes.service("e", Codec.int64());
            Consumer<Object> listed = history.begin("register " + id, all -> true, all -> plus(all, id, 1));
            return service.register(id)
                    .doOnNext(lease -> listed.accept(true))
                    .concatMap(lease -> history.read(service.list(), all -> all)
                            .onErrorComplete(RecipeClient::mayPass)
                            .then(aWhile()))
                    .map(waited -> history.begin("leave " + id, all -> true, all -> minus(all, id)))
                    .next()
                    .delayUntil(left -> service.watch().takeUntil(all -> !all.contains(id)))
                    .doOnNext(left -> left.accept(true));
        };
    }

    private Round value() {
        RecipeHistory<Object> history = history("atomic value", NOTHING);
        return (recipes, id) -> {
            AtomicValue<Long> value = recipes.atomicValue("f", Codec.int64());
            return random.nextInt(3) == 0
                    ? history.write("set " + id, value.set(id), now -> NOTHING, now -> id)
                    : history.read(value.get(), now -> now)
                            .delayUntil(old -> aWhile())
                            .flatMap(old -> history.write(
                                    old + " to " + id,
                                    value.compareAndSet(old, id),
                                    old::equals,
                                    now -> old.equals(now) ? id : now));
        };
    }

    private Round map() {
        RecipeHistory<Object> history = history("map", NOTHING);
        return (recipes, id) -> {
            ReplicatedMap<Long> map = recipes.map("g", Codec.int64());
            Mono<Versioned<Long>> read = map.get("k").cache();
            return switch (random.nextInt(3)) {
                case 0 ->
                    history.write(
                            "add " + id,
                            map.putIfAbsent("k", id).hasElement(),
                            NOTHING::equals,
                            now -> now.equals(NOTHING) ? id : now);
                case 1 -> history.write("remove", map.remove("k"), now -> !now.equals(NOTHING), now -> NOTHING);
                default ->
                    history.read(read.map(Versioned::value), now -> now)
                            .then(aWhile())
                            .then(read)
                            .flatMap(old -> history.write(
                                    old + " to " + id,
                                    map.replace("k", old.version(), id).hasElement(),
                                    old.value()::equals,
                                    now -> old.value().equals(now) ? id : now));
            };
        };
    }

    private Round counter() {
        RecipeHistory<Long> history = history("counter", 0L);
        return (recipes, id) -> history.write(
                        "add " + id, recipes.counter("h").add(id), sum -> sum + id, sum -> sum + id)
                .then(history.read(recipes.counter("h").get(), sum -> sum));
    }

    private Round ids() {
        RecipeHistory<Long> history = history("id ranges", 0L);
        return (recipes, count) -> history.write(
                "reserve " + count,
                recipes.ids("i").reserve(count),
                last -> new IdRanges.Range(last + 1, last + count),
                last -> last + count);
    }

    /** The handler never ends, so no item comes back, and each must be the oldest that was left. */
    private Round queue() {
        RecipeHistory<List<Long>> history = history("queue", List.of());
        return (recipes, id) -> {
            DelayedQueue<Long> queue = recipes.queue("j", Codec.int64());
            Mono<Long> take = Mono.create(sink -> queue.consume(Duration.ZERO, item -> {
                        sink.success(item.value());
                        return Mono.never();
                    })
                    .subscribe());
            return history.write("offer " + id, queue.offer(id).then(), items -> NOTHING, items -> plus(items, id, 1))
                    .then(aWhile())
                    .then(history.write(
                            "take",
                            take,
                            items -> items.isEmpty() ? NOTHING : items.get(0),
                            items -> items.stream().skip(1).toList()));
        };
    }

    /** Two rates, both too slow to gain a permit during the test. The state is the number of permits used. */
    private Round rateLimiter() {
        RecipeHistory<Long> history = history("rate limiter", 0L);
        return (recipes, id) -> {
            long count = 1 + id % 3;
            long capacity = random.nextBoolean() ? 50 : 80;
            RateLimiter limiter = recipes.rateLimiter("k", capacity, Limits.LONGEST_TIME);
            UnaryOperator<Long> left = used -> Math.max(0, capacity - used);
            Predicate<Long> fits = used -> left.apply(used) >= count;
            UnaryOperator<Long> taken = used -> fits.test(used) ? used + count : used;
            return switch (random.nextInt(3)) {
                case 0 -> history.write("take " + count, limiter.tryAcquire(count), fits::test, taken);
                case 1 ->
                    history.write(
                            "attempt " + count,
                            limiter.attempt(count).map(told -> List.of(told.isAllowed(), told.remaining())),
                            used -> List.of(fits.test(used), left.apply(taken.apply(used))),
                            taken);
                default -> history.read(limiter.remaining(), left);
            };
        };
    }

    private Round delayedItems() {
        RecipeHistory<List<Long>> history = history("delayed items", List.of());
        return (recipes, id) -> {
            DelayedQueue<Long> queue = recipes.queue("l", Codec.int64());
            Mono<Long> offer = queue.offer(id, Duration.ofDays(1)).cache();
            return switch (random.nextInt(5)) {
                case 0 -> history.write("clear", queue.clear(), items -> (long) items.size(), items -> List.of());
                case 1 -> history.read(queue.size().map(QueueSize::totalCount), items -> (long) items.size());
                case 2 ->
                    history.read(
                            recipes.admin()
                                    .names("queue", "l")
                                    .map(NameInfo::entryCount)
                                    .single(0L),
                            items -> (long) items.size());
                default ->
                    history.write("offer " + id, offer.then(), items -> NOTHING, items -> plus(items, id, 1))
                            .then(aWhile())
                            .then(offer)
                            .flatMap(item -> history.write(
                                    "cancel " + id,
                                    queue.cancel(item),
                                    items -> items.contains(id),
                                    items -> minus(items, id)));
            };
        };
    }

    /** A claim for more than the size is refused, which shows the size. */
    private Round resizedSemaphore() {
        RecipeHistory<Integer> history = history("resized semaphore", 9);
        return (recipes, id) -> {
            FencedSemaphore semaphore = recipes.semaphore("m", 9);
            int count = 1 + random.nextInt(9);
            Mono<Boolean> fits = semaphore
                    .permits(count)
                    .tryGuard(Duration.ZERO, lease -> Mono.empty())
                    .thenReturn(true)
                    .onErrorReturn(RaftException.Rejected.class, false);
            return switch (random.nextInt(5)) {
                case 0 ->
                    history.write("reset", semaphore.resetSize(), size -> NOTHING, size -> 9)
                            .onErrorComplete(RaftException.Rejected.class);
                case 1, 2 -> history.write("resize " + count, semaphore.resize(count), size -> NOTHING, size -> count);
                default -> history.read(fits, size -> count <= size);
            };
        };
    }

    /** Each two of the sets share a lock, so their work has one order. */
    private Round severalLocks() {
        RecipeHistory<Boolean> history = history("several locks", false);
        List<List<String>> sets = List.of(List.of("n", "o"), List.of("o", "p"), List.of("p", "n"));
        Mono<?> work = history.write("enter", Mono.just(true), isInside -> !isInside, isInside -> true)
                .then(aWhile())
                .then(history.write("leave", Mono.just(true), isInside -> isInside, isInside -> false));
        return (recipes, id) -> {
            FencedLocks locks = recipes.locks(sets.get(random.nextInt(sets.size())));
            return random.nextBoolean() ? locks.guard(work) : locks.tryGuard(Duration.ofSeconds(1), leases -> work);
        };
    }

    private Supplier<Recipes> newRecipesOver(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        return () -> Recipes.over(client, Duration.ofMinutes(2), cluster.scheduler());
    }

    private <S> RecipeHistory<S> history(String recipe, S initial) {
        RecipeHistory<S> history = new RecipeHistory<>(recipe, initial, cluster.scheduler());
        histories.add(history);
        return history;
    }

    private Mono<Long> aWhile() {
        return Mono.defer(() -> Mono.delay(Duration.ofMillis(random.nextInt(700)), cluster.scheduler()));
    }

    private static List<Long> plus(List<Long> list, long id, int times) {
        return Stream.concat(list.stream(), Collections.nCopies(times, id).stream())
                .toList();
    }

    private static List<Long> minus(List<Long> list, long id) {
        return list.stream().filter(other -> other != id).toList();
    }
}
