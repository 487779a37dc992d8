package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.sim.NetworkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/**
 * Applications compete while members crash, pause and are cut off, messages get lost, and the applications themselves
 * pause or are cut off for longer than their sessions last.
 */
@Tag("slow")
class ExclusionTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int ALL = 6;

    private final List<Hold> holds = new ArrayList<>();
    private final Set<Hold> working = new HashSet<>();
    private final Map<String, Long> storedTokens = new HashMap<>();
    private final Set<Long> offered = new HashSet<>();
    private final Set<Long> handled = new HashSet<>();

    /** @param share of {@link #ALL} */
    private record Hold(String name, int share, Application application, Lease lease) {}

    @Seeds(4)
    void holdersNeverOverlap(RaftClusters clusters) {
        LogAudit audit = new LogAudit(TIMEOUT);
        RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster = clusters.simulated(
                () -> new AuditedMachine(new RecipeMachine(), audit::add),
                spec -> spec.wrongClocks().snapshots(new SnapshotPolicy(100, Long.MAX_VALUE, 10)));
        RandomGenerator random = new SplittableRandom(cluster.seed());
        cluster.network(cluster.seed() % 3 == 0 ? NetworkModel.unreliable() : NetworkModel.reliable());
        cluster.nodes().forEach(node -> cluster.clockRate(node, random.nextDouble(0.9, 1.1)));
        List<Application> applications = Stream.of("a", "b", "c", "d")
                .map(name -> new Application(cluster, name, TIMEOUT))
                .toList();

        Flux<Void> all = Flux.fromIterable(applications)
                .flatMap(application -> Mono.when(
                        compete(application, random),
                        intervene(application, random),
                        application.faults(random, TIMEOUT.multipliedBy(2), cluster.scheduler())));
        Mono<Void> faults = Mono.delay(TIMEOUT, cluster.scheduler()).then(cluster.chaos(Duration.ofSeconds(30)));
        StepVerifier.create(cluster.drive(all.takeUntilOther(faults))).verifyComplete();

        cluster.network(NetworkModel.reliable());
        StepVerifier.create(cluster.drive(nothingIsStuck(applications.get(0)))).verifyComplete();
        audit.check();
        assertThat(handled).containsAll(offered);
    }

    @Tag("sweep")
    @Seeds(1_000)
    void withManySeeds(RaftClusters clusters) {
        holdersNeverOverlap(clusters);
    }

    private Mono<Void> compete(Application application, RandomGenerator random) {
        Recipes recipes = application.recipes;
        Mono<Long> aWhile = Mono.defer(() -> Mono.delay(Duration.ofMillis(random.nextInt(600)), application.threads));
        BiFunction<String, Integer, Function<Lease, Flux<Hold>>> work =
                (name, share) -> lease -> work(new Hold(name, share, application, lease), aWhile);
        Flux<Hold> writes = Flux.just(
                        recipes.lock("lock").guardMany(work.apply("lock", ALL)),
                        recipes.lock("shared")
                                .guardMany(work.apply("shared", ALL))
                                .concatWith(recipes.readWriteLock("shared")
                                        .readLock()
                                        .guardMany(work.apply("shared", 1))),
                        recipes.lock("impatient")
                                .guardMany(work.apply("impatient", ALL))
                                .takeUntilOther(aWhile.then(aWhile)),
                        recipes.locks("shared", "lock")
                                .guard(leases -> Flux.fromIterable(leases.keySet())
                                        .flatMap(name -> work.apply(name, ALL).apply(leases.get(name)))
                                        .doOnNext(this::store)
                                        .then(Mono.<Hold>empty()))
                                .flux(),
                        recipes.semaphore("two", 2).permits(1).guardMany(work.apply("two", ALL / 2)),
                        recipes.leaderLatch("latch").lead("", work.apply("latch", ALL)))
                .flatMap(once -> once.doOnNext(this::store)
                        .onErrorComplete(LeaseLostException.class)
                        .repeat());
        DelayedQueue<String> queue = recipes.queue("queue", Codec.utf8());
        Flux<Long> offers = aWhile.repeat(5)
                .then(queue.offer("", Duration.ofMillis(300)))
                .doOnNext(offered::add)
                .onErrorComplete(RecipeClient::mayPass)
                .repeat();
        return Mono.when(
                writes,
                offers,
                queue.withDeliveryLimit(1, recipes.queue("dead", Codec.utf8()))
                        .consume(TIMEOUT, item -> aWhile.doOnNext(done -> handled.add(item.id()))));
    }

    /** An operator takes names and sessions from their holders, and makes the semaphore smaller and larger. */
    private Mono<Void> intervene(Application application, RandomGenerator random) {
        RecipeAdmin admin = application.recipes.admin();
        RecipeName shared = RecipeName.of("lock", "shared");
        List<Mono<?>> orders = List.of(
                admin.revoke(RecipeName.of("lock", "lock")),
                admin.revoke(shared),
                admin.claims(shared)
                        .flatMapIterable(Claims::holders)
                        .next()
                        .flatMap(holder -> admin.revoke(shared, holder.token())),
                admin.revoke(RecipeName.of("semaphore", "two")),
                admin.revoke(RecipeName.of("latch", "latch")),
                admin.revoke(RecipeName.of("queue", "queue")),
                admin.sessions().next().flatMap(session -> admin.revokeSession(session.id())),
                application.recipes.semaphore("two", 2).resize(1),
                application.recipes.semaphore("two", 2).resize(2),
                application.recipes.semaphore("two", 2).resetSize().onErrorComplete(RaftException.Rejected.class));
        return Mono.defer(() -> Mono.delay(Duration.ofMillis(random.nextInt(12_000)), application.threads))
                .flatMap(waited -> orders.get(random.nextInt(orders.size())))
                .onErrorComplete(
                        failure -> RecipeClient.mayPass(failure) || failure instanceof RaftException.NewerVersion)
                .repeat()
                .then();
    }

    /** Nobody else believes to hold; and nobody else's work runs on, unless its process is paused. */
    private Flux<Hold> work(Hold hold, Mono<Long> aWhile) {
        holds.add(hold);
        working.add(hold);
        List<Hold> present = holds.stream()
                .filter(other -> other.name().equals(hold.name()))
                .filter(other -> other.lease().isHeld()
                        || (working.contains(other)
                                && !other.application().threads.isPaused()))
                .toList();
        assertThat(present.stream().mapToInt(Hold::share).sum())
                .as("Overlap: %s", present)
                .isLessThanOrEqualTo(ALL);
        return aWhile.then(Recipes.blocking(() -> hold))
                .repeat(1)
                .startWith(hold)
                .doFinally(signal -> working.remove(hold));
    }

    /** Not even a storage without fencing gets an older token after a newer writer's. */
    private void store(Hold hold) {
        assertThat(hold.lease().token())
                .as("The token of %s", hold)
                .isGreaterThanOrEqualTo(storedTokens.getOrDefault(hold.name(), 1L));
        if (hold.share() == ALL) {
            storedTokens.put(hold.name(), hold.lease().token());
        }
    }

    private Mono<Void> nothingIsStuck(Application application) {
        Recipes recipes = application.recipes;
        return Mono.when(
                Flux.just("lock", "shared", "impatient")
                        .flatMap(name -> recipes.lock(name).acquire()),
                // Behind the orders that are still on their way.
                Mono.delay(TIMEOUT, application.threads)
                        .then(recipes.semaphore("two", 2).resize(2))
                        .then(recipes.semaphore("two", 2).permits(2).acquire()),
                recipes.leaderLatch("latch").lead("", lease -> Mono.empty()),
                Flux.just("queue", "dead")
                        .flatMap(name -> recipes.queue(name, Codec.utf8())
                                .consume(TIMEOUT, item -> Mono.just(handled.add(item.id()))))
                        .takeUntilOther(Flux.interval(Duration.ofSeconds(1), application.threads)
                                .filter(tick -> handled.containsAll(offered))));
    }
}
