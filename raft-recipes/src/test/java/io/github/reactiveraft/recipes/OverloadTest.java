package io.github.reactiveraft.recipes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Clients of a cluster that takes commands one after the other, and too slowly. */
@ExtendWith(RaftClusterExtension.class)
@Tag("slow")
class OverloadTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @SuppressWarnings("NullAway.Init") // Each test that needs it sets it first.
    private RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster;

    private Duration busyUntil = Duration.ZERO;

    @Test
    void clientsThatStartAtOnceAreSlowedDownAndLoseNoLock(RaftClusters clusters) {
        startAtOnce(clusters, 50);
    }

    @Test
    @Tag("sweep")
    void norDoAThousand(RaftClusters clusters) {
        startAtOnce(clusters, 1_000);
    }

    /** The cluster takes a command of each client in 1.2 s, and in three times that during its first 10 s. */
    private void startAtOnce(RaftClusters clusters, int count) {
        cluster = clusters.simulated(
                RecipeMachine::new, spec -> spec.wrongClocks().nodes(1));
        Duration warm = Duration.ofMillis(1_200).dividedBy(count);
        RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client =
                slow(() -> cluster.elapsed().compareTo(TIMEOUT) < 0 ? warm.multipliedBy(3) : warm);
        List<Throwable> losses = new ArrayList<>();
        Set<Integer> served = new HashSet<>();

        IntStream.range(0, count).forEach(n -> {
            Recipes recipes = Recipes.over(client, TIMEOUT, cluster.scheduler());
            recipes.lock("own/" + n).guard(Mono.never()).subscribe(never -> {}, losses::add);
            recipes.lock("shared/" + n / 5).guard(Mono.just(n)).repeat().subscribe(served::add, losses::add);
        });
        cluster.advance(Duration.ofSeconds(90));

        assertThat(losses).isEmpty();
        assertThat(served).hasSize(count);
    }

    @Test
    void theBacklogOfAnApplicationDoesNotCostItsOwnLock(RaftClusters clusters) {
        cluster = clusters.simulated(
                RecipeMachine::new, spec -> spec.wrongClocks().nodes(1));
        Recipes recipes = Recipes.over(slow(() -> Duration.ofMillis(2)), TIMEOUT, cluster.scheduler());
        Flux<Long> backlog =
                Flux.range(0, 6_000).flatMapSequential(n -> recipes.counter("c").add(1), Integer.MAX_VALUE);

        StepVerifier.create(cluster.drive(recipes.lock("x").guard(backlog)))
                .expectNextCount(6_000)
                .verifyComplete();
    }

    @Test
    void waitingRequestsKeepTheirOrderAndShareAnOutage() {
        InFlightLimit window = new InFlightLimit();
        List<Object> seen = new ArrayList<>();
        Sinks.One<Integer> slow = Sinks.one();
        Sinks.One<Integer> failing = Sinks.one();
        window.narrow(true);
        Stream.of(slow.asMono(), Mono.just(2), failing.asMono(), Mono.just(4))
                .forEach(request ->
                        window.inTurn(0, request).subscribe(seen::add, failure -> seen.add(failure.getMessage())));

        assertThat(seen).isEmpty();
        slow.emitValue(1, Sinks.EmitFailureHandler.FAIL_FAST);
        failing.emitError(new RaftException.Unavailable("down"), Sinks.EmitFailureHandler.FAIL_FAST);

        assertThat(seen).containsExactly(1, 2, "down", "down");
    }

    /** The sizes are only claimed, because a simulated cluster would keep about ten copies of each value. */
    @Test
    void pacingLeavesRoomForAsLargeABurstAsWithoutIt() {
        InFlightLimit window = new InFlightLimit();
        window.keepQueueWithin(Duration.ofSeconds(1), VirtualTimeScheduler.create());
        Sinks.One<Integer> answer = Sinks.one();
        Flux<Integer> burst = Flux.range(0, 256).flatMap(n -> window.inTurn(280_000, answer.asMono()));

        StepVerifier.create(burst.count())
                .then(() -> answer.emitValue(1, Sinks.EmitFailureHandler.FAIL_FAST))
                .expectNext(256L)
                .verifyComplete();
    }

    @Test
    void renewalsDoNotRepeatAReleaseThatIsUnderWay(RaftClusters clusters) {
        cluster = clusters.simulated(RecipeMachine::new, spec -> spec.nodes(1));
        List<Object> releases = new ArrayList<>();
        var client = delayed(command -> {
            if (!(command instanceof ClaimRules.Release)) {
                return Mono.empty();
            }
            releases.add(command);
            return Mono.delay(TIMEOUT, cluster.scheduler());
        });
        Recipes recipes = Recipes.over(client, TIMEOUT, cluster.scheduler());

        recipes.lock("lock").guard(Mono.just(1)).subscribe();
        cluster.advance(TIMEOUT.multipliedBy(2));

        assertThat(releases).hasSize(1);
    }

    @Test
    void claimThatIsOvertakenByItsReleaseIsReleasedAgainAtOnce(RaftClusters clusters) {
        cluster = clusters.simulated(RecipeMachine::new, spec -> spec.nodes(1));
        Duration step = Duration.ofMillis(200);
        var client = intercepted((command, answer) -> {
            if (command instanceof ClaimRules.Acquire) {
                return Mono.delay(step, cluster.scheduler()).then(answer).cache();
            }
            return command instanceof ClaimRules.Release
                    ? answer.delayElement(step.multipliedBy(5), cluster.scheduler())
                    : answer;
        });
        Duration longTimeout = Duration.ofMinutes(10);
        Recipes impatient = Recipes.over(client, longTimeout, cluster.scheduler());
        Recipes other = Recipes.over(cluster.backgroundClient("other"), longTimeout, cluster.scheduler());
        cluster.drive(impatient.lock("keeps the session").acquire()).block();
        Lease first = cluster.drive(other.lock("lock").acquire()).single().block();

        impatient
                .lock("lock")
                .acquire()
                .take(step.dividedBy(2), cluster.scheduler())
                .subscribe();
        cluster.advance(step.multipliedBy(2));
        Duration begin = cluster.elapsed();

        StepVerifier.create(cluster.drive(
                        requireNonNull(first).release().then(other.lock("lock").acquire())))
                .expectNextCount(1)
                .verifyComplete();
        assertThat(cluster.elapsed().minus(begin)).isLessThan(TIMEOUT);
    }

    private RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> slow(Supplier<Duration> timeEach) {
        Mono<Long> turn = Mono.defer(() -> {
            Duration now = cluster.elapsed();
            busyUntil = (busyUntil.compareTo(now) < 0 ? now : busyUntil).plus(timeEach.get());
            return Mono.delay(busyUntil.minus(now), cluster.scheduler());
        });
        return delayed(command -> turn);
    }

    private RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> delayed(Function<Object, Mono<Long>> delay) {
        return intercepted(
                (command, answer) -> delay.apply(command).then(answer).cache());
    }

    @SuppressWarnings("unchecked")
    private RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> intercepted(
            BiFunction<Object, Mono<?>, Mono<?>> submit) {
        RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client = cluster.backgroundClient("c");
        return (RaftClient<RecipeMessage, RecipeMessage, RecipeMessage>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RaftClient.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(client, arguments);
                    return method.getName().equals("submit") ? submit.apply(arguments[0], (Mono<?>) result) : result;
                });
    }
}
