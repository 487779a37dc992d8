package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

/** On a real node, because the calls block. */
@Tag("slow")
@Timeout(120)
class BlockingCallsTest {

    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    private final CompletableFuture<String> mayReturn = new CompletableFuture<>();
    private final CompletableFuture<Boolean> timeout = new CompletableFuture<>();
    private final Callable<String> call = () -> {
        begun.complete(true);
        return mayReturn.join();
    };
    private final Mono<String> givenUp = Recipes.blocking(call).timeout(Mono.fromFuture(timeout), Mono.just("pending"));
    private RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> node;
    private Recipes recipes;
    private Recipes other;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = BlockingWorkTest.start(directory);
        // The workers of such a scheduler run no hooks, so only the context tells whose call it is.
        recipes = Recipes.builder(node)
                .sessionTimeout(Duration.ofSeconds(5))
                .blockingScheduler(Schedulers.fromExecutor(task -> new Thread(task).start()))
                .build();
        other = Recipes.over(node);
    }

    @AfterEach
    void stop() {
        mayReturn.complete("paid");
        node.close().block();
    }

    private void giveUp() {
        begun.join();
        timeout.complete(true);
    }

    private void assertHeldUntilTheCallReturns(FencedLock... locks) {
        assertThat(locks)
                .allSatisfy(lock -> assertThat(lock.tryAcquire().block()).isNull());
        mayReturn.complete("paid");
        assertThat(locks).allSatisfy(lock -> assertThat(lock.acquire().block()).isNotNull());
    }

    @Test
    void allEnclosingLeasesOutlastACallThatWasGivenUp() {
        List<Lease> held = new CopyOnWriteArrayList<>();
        var outcome = recipes.locks("a", "b")
                .guard(leases -> givenUp.doFirst(() -> held.addAll(leases.values())))
                .toFuture();
        giveUp();
        assertThat(held).hasSize(2).allMatch(lease -> lease.calls().running().isPresent());

        assertThat(outcome.join()).isEqualTo("pending");
        assertHeldUntilTheCallReturns(other.lock("a"), other.lock("b"));
    }

    @Test
    void releaseByHandWaitsForTheCall() {
        Lease lease = recipes.lock("a").acquire().blockOptional().orElseThrow();
        Recipes.blocking(lease, call).subscribe();
        begun.join();

        lease.release().block();

        StepVerifier.create(Recipes.blocking(lease, () -> "late")).verifyError(LeaseLostException.class);
        assertHeldUntilTheCallReturns(other.lock("a"));
    }

    @Test
    void leaderStaysUntilItsCallReturns() {
        var led = recipes.leaderLatch("a").lead("ann", lease -> givenUp).last().toFuture();
        giveUp();
        led.join();

        assertThat(other.leaderLatch("a").leader().block()).isEqualTo("ann");
        mayReturn.complete("paid");
        assertThat(other.leaderLatch("a").lead("bob", Mono::just).blockLast()).isNotNull();
    }

    @Test
    void itemStaysTakenUntilItsCallReturns() {
        DelayedQueue<String> queue = recipes.queue("mails", Codec.utf8());
        queue.offer("slow").then(queue.offer("second")).block();
        Mono<String> failing = givenUp.then(Mono.error(new IllegalStateException("Too late")));

        StepVerifier.create(queue.consume(Duration.ZERO, item -> timeout.isDone() ? Mono.empty() : failing)
                        .map(Delivery::value))
                .then(this::giveUp)
                .expectNext("second")
                .then(() -> queue.offer("third").subscribe())
                .expectNext("third")
                .then(() -> mayReturn.complete("paid"))
                .expectNext("slow")
                .thenCancel()
                .verify();
    }

    @Test
    void closeKeepsOnlyTheLeaseOfTheCallBeyondTheSessionTimeout() {
        recipes.lock("idle").acquire().block();
        recipes.lock("a").guard(Recipes.blocking(call)).onErrorComplete().subscribe();
        begun.join();

        recipes.close().block();

        assertThat(other.lock("idle").acquire().block()).isNotNull();
        assertThat(other.lock("a").tryAcquire(Duration.ofSeconds(4)).block()).isNull();
        assertHeldUntilTheCallReturns(other.lock("a"));
    }

    @Test
    void callWithoutALeaseIsRefused() {
        StepVerifier.create(Recipes.blocking(call)).verifyError(IllegalStateException.class);
    }

    @Test
    void fatalErrorOfACallFailsTheGuard() {
        StepVerifier.create(recipes.lock("a").guard(Recipes.blocking(() -> {
                    throw new NoClassDefFoundError("driver");
                })))
                .verifyError(NoClassDefFoundError.class);

        assertThat(other.lock("a").acquire().block()).isNotNull();
    }
}
