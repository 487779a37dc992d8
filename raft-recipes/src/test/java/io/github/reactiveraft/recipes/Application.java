package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.test.RaftCluster;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/** A simulated process with recipes. Its threads, and each direction of its network, can be held up. */
final class Application implements RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> {

    final PausableScheduler threads;
    final PausableScheduler requests;
    final PausableScheduler answers;
    final PausableScheduler watches;
    final Recipes recipes;
    final Sinks.Many<ClusterId> laterIds = Sinks.many().multicast().directBestEffort();
    boolean isOverloaded;
    boolean mayRead = true;

    private final RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client;

    Application(
            RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster, String name, Duration sessionTimeout) {
        threads = new PausableScheduler(cluster.scheduler());
        requests = new PausableScheduler(cluster.scheduler());
        answers = new PausableScheduler(cluster.scheduler());
        watches = new PausableScheduler(cluster.scheduler());
        client = cluster.backgroundClient(name);
        recipes = Recipes.builder(this)
                .sessionTimeout(sessionTimeout)
                .timers(threads)
                .blockingScheduler(threads)
                .description(name)
                .build();
    }

    /** Holds up one part after the other, for random times up to the given one, until it is cancelled. */
    Mono<Void> faults(RandomGenerator random, Duration longest, Scheduler time) {
        List<PausableScheduler> parts = List.of(threads, requests, answers, watches);
        Mono<Long> aWhile = Mono.defer(() -> Mono.delay(Duration.ofMillis(random.nextLong(longest.toMillis())), time));
        return aWhile.then(aWhile)
                .map(calm -> parts.get(random.nextInt(parts.size())))
                .doOnNext(PausableScheduler::pause)
                .flatMap(part -> aWhile.doFinally(signal -> part.resume()))
                .repeat()
                .then();
    }

    /** A request that was sent arrives, even if its caller has given up. */
    private Mono<RecipeMessage> call(Mono<RecipeMessage> call) {
        return Mono.delay(Duration.ZERO, requests)
                .then(call)
                .cache()
                .publishOn(answers)
                .publishOn(threads);
    }

    @Override
    public Mono<RecipeMessage> submit(RecipeMessage command) {
        return isOverloaded ? Mono.error(new RaftException.Overloaded("As planned")) : call(client.submit(command));
    }

    @Override
    public Mono<RecipeMessage> read(RecipeMessage query, ReadMode mode) {
        return call(client.read(query, mode));
    }

    @Override
    public Flux<Change<RecipeMessage>> watch(long fromIndex) {
        return watch();
    }

    @Override
    public Flux<Change<RecipeMessage>> watch(String topic, WatchPosition position) {
        if (!mayRead) {
            return Flux.<Change<RecipeMessage>>error(
                            new RaftException.Denied(RaftException.Denied.Reason.FORBIDDEN, "May not read"))
                    .publishOn(answers);
        }
        return client.watch(topic, position)
                .publishOn(watches)
                .publishOn(answers)
                .publishOn(threads);
    }

    @Override
    public Flux<Change<RecipeMessage>> watch() {
        throw new AssertionError("Recipes watch only their own topics");
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return client.leaders();
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return client.clusterIds().mergeWith(laterIds.asFlux());
    }

    @Override
    public Mono<Void> close() {
        return client.close();
    }
}
