package io.github.reactiveraft.recipes;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.test.chaos.mistakes.Histories;
import io.github.reactiveraft.test.chaos.mistakes.Workload;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Applications that compete for one lock and set expiring keys while clusters come and go. Two clusters can each grant
 * the lock, but within one, holders never overlap and tokens grow. Meanwhile they revoke it, and use the other recipes.
 */
final class LocksAndKeys implements Workload<RecipeMessage, RecipeMessage, RecipeMessage> {

    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);
    private static final Duration TOLERANCE = Duration.ofMillis(1_500);
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Beyond the timeout after which a client's watch gives up. */
    private static final int MOST_POLLS_BEHIND = 20;

    private final Simulation simulation;
    private final Histories histories;
    private final Scheduler timers;
    private final RandomGenerator random;
    private final Map<ClaimRules.Granted, Integer> grantedIn = new HashMap<>();
    private final Map<Integer, Lease> lastHolders = new HashMap<>();
    private int keyCount;
    private int operationCount;

    LocksAndKeys(Simulation simulation, Histories histories) {
        this.simulation = simulation;
        this.histories = histories;
        this.timers = simulation.scheduler();
        this.random = simulation.random("recipes");
    }

    @Override
    public StateMachine<RecipeMessage, RecipeMessage, RecipeMessage> machine(int commandVersion, Replica replica) {
        return new AuditedMachine(new RecipeMachine(commandVersion), this::onApplied);
    }

    @Override
    public Codecs<RecipeMessage, RecipeMessage, RecipeMessage> codecs() {
        return new RecipeMachine();
    }

    private void onApplied(LogAudit.Entry entry) {
        int cluster = histories.numberOf(entry.context().clusterId());
        if (entry.command() instanceof ClaimRules.Acquire acquire && entry.result() instanceof Numeric token) {
            grantedIn.putIfAbsent(
                    new ClaimRules.Granted(acquire.session().index(), acquire.id(), token.value()), cluster);
        }
        for (RecipeMessage change : entry.context().changes()) {
            if (change instanceof ClaimRules.Granted grant) {
                grantedIn.putIfAbsent(grant, cluster);
            }
        }
    }

    @Override
    public Mono<Void> use(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        Recipes recipes = recipesOver(client);
        Mono<Long> alone = recipes.lock("lock").guard(this::hold);
        Mono<Long> withAnother = recipes.locks("lock", "another").guard(all -> hold(requireNonNull(all.get("lock"))));
        Flux<Long> holds = aWhile().flatMap(waited -> random.nextBoolean() ? alone : withAnother)
                .onErrorComplete(failure -> failure instanceof LeaseLostException || failure instanceof RaftException)
                .repeat();
        Flux<Void> keys = client.clusterIds()
                .switchMap(id -> aWhile().then(expire(recipes, histories.numberOf(Optional.of(id))))
                        .onErrorComplete(RaftException.class)
                        .repeat());
        List<Publisher<?>> calls = otherCalls(client, recipes);
        Flux<?> others = aWhile().flatMapMany(waited -> calls.get(random.nextInt(calls.size())))
                .onErrorComplete(failure -> failure instanceof LeaseLostException || failure instanceof RaftException)
                .repeat();
        ReplicatedMap<String> own = recipes.map("cached " + ++keyCount, Codec.utf8());
        // A client without ids may read from one cluster while it watches another.
        Mono<Void> cached = client.clusterIds()
                .next()
                .flatMap(id -> own.cache())
                .flatMap(cache -> compare(own, cache).doFinally(signal -> cache.close()));
        return Mono.when(holds, keys, others, cached);
    }

    /** Changes a key whenever the cache has caught up. While the cluster answers, the cache must do so. */
    private Mono<Void> compare(ReplicatedMap<String> map, MapCache<String> cache) {
        AtomicInteger behindCount = new AtomicInteger();
        return map.get("k")
                .singleOptional()
                .delaySubscription(POLL, timers)
                .flatMap(actual -> {
                    if (!cache.isCurrent() || !cache.get("k").equals(actual)) {
                        require(behindCount.incrementAndGet() < MOST_POLLS_BEHIND, "A cache lacks " + actual);
                        return Mono.empty();
                    }
                    behindCount.set(0);
                    operationCount++;
                    return random.nextBoolean() ? map.put("k", "") : map.remove("k");
                })
                .doOnError(failure -> behindCount.set(0))
                .onErrorComplete(RaftException.class)
                .repeat()
                .then();
    }

    /** The calls of command version 2. They must not stop a member, or make the lock have two holders. */
    private List<Publisher<?>> otherCalls(
            RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client, Recipes recipes) {
        RecipeAdmin admin = recipes.admin();
        RecipeName lock = RecipeName.of("lock", "lock");
        DelayedQueue<String> queue = recipes.queue("queue", Codec.utf8());
        DelayedQueue<String> dead = recipes.queue("dead", Codec.utf8());
        FencedSemaphore semaphore = recipes.semaphore("semaphore", 2);
        RateLimiter limiter = recipes.rateLimiter("rate", 1 + random.nextInt(3), TIME_TO_LIVE);
        ReplicatedMap<String> kept = recipes.map("kept", Codec.utf8());
        return List.of(
                admin.claims(lock)
                        .flatMapIterable(Claims::holders)
                        .concatMap(holder -> admin.revoke(lock, holder.token())),
                admin.sessions().next().flatMap(session -> admin.revokeSession(session.id())),
                kept.keepEphemeral("key " + random.nextInt(3), "").take(TIME_TO_LIVE, timers),
                recipes.lock("lock")
                        .guard(lease -> recipes.transaction()
                                .ifHeld(lease)
                                .putEphemeral(kept, "holder", "")
                                .put(kept, "token " + lease.token(), "", TIME_TO_LIVE)
                                .commit()),
                admin.names("").then(admin.usage()),
                client.submit(new QuotaRules.Announce(new QuotaRules.Share("n1", 64 << 20), List.of("n1"))),
                queue.offer("", POLL).delayUntil(id -> aWhile()).flatMap(queue::cancel),
                queue.offer("")
                        .thenMany(queue.withDeliveryLimit(1, dead).consume(POLL, item -> Mono.never()))
                        .take(POLL, timers),
                dead.size().then(dead.clear()),
                semaphore.resize(3).then(semaphore.guard(aWhile())).then(semaphore.resetSize()),
                limiter.attempt(1).then(limiter.remaining()));
    }

    private Mono<Long> hold(Lease lease) {
        Integer cluster =
                grantedIn.get(new ClaimRules.Granted(lease.session().id().index(), lease.claim(), lease.token()));
        require(cluster != null, "No cluster has granted " + lease);
        Lease before = lastHolders.put(cluster, lease);
        if (before != null) {
            require(!before.isHeld(), "Cluster " + cluster + " has two holders: " + before + " and " + lease);
            require(before.token() < lease.token(), "In cluster " + cluster + ", " + lease + " follows " + before);
        }
        operationCount++;
        return aWhile();
    }

    /** Sets a key and waits until it is gone. That is never early, unless all members were down meanwhile. */
    private Mono<Void> expire(Recipes recipes, int cluster) {
        return Mono.defer(() -> {
            Duration sent = simulation.elapsed();
            return setAndAwaitExpiry(recipes, TIME_TO_LIVE).then(Mono.fromRunnable(() -> {
                Duration lived = simulation.elapsed().minus(sent);
                require(
                        lived.plus(TOLERANCE).compareTo(TIME_TO_LIVE) >= 0 || !histories.hasRunSince(cluster, sent),
                        "A key for " + TIME_TO_LIVE + " was gone after " + lived);
                operationCount++;
            }));
        });
    }

    private Mono<Void> setAndAwaitExpiry(Recipes recipes, Duration timeToLive) {
        ReplicatedMap<String> map = recipes.map("keys", Codec.utf8());
        String key = "key " + ++keyCount;
        Mono<Boolean> isThere = map.get(key).hasElement().delaySubscription(POLL, timers);
        return map.put(key, "", timeToLive)
                .thenMany(isThere.repeat().takeWhile(Boolean::booleanValue))
                .then();
    }

    @Override
    public Mono<Void> probe(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        AtomicCounter counter = recipesOver(client).counter("probes");
        return counter.add(1).then(counter.get()).then();
    }

    @Override
    public Mono<Void> finish(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        Recipes recipes = recipesOver(client);
        return Mono.when(recipes.lock("lock").guard(this::hold), setAndAwaitExpiry(recipes, POLL));
    }

    @Override
    public int operationCount() {
        return operationCount;
    }

    private Recipes recipesOver(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        return Recipes.over(client, SESSION_TIMEOUT, timers);
    }

    private Mono<Long> aWhile() {
        return Mono.defer(() -> Mono.delay(Duration.ofMillis(random.nextInt(1_500)), timers));
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            simulation.fail(new AssertionError(otherwise));
        }
    }
}
