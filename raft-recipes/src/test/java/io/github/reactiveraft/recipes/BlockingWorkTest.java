package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

/** On a real node, because the work blocks a thread. */
@Tag("slow")
class BlockingWorkTest {

    private static final Duration WAIT = Duration.ofSeconds(30);

    private final Semaphore begun = new Semaphore(0);
    private final Semaphore mayReturn = new Semaphore(0);
    private final Mono<Void> blocking = Mono.fromRunnable(() -> {
        begun.release();
        mayReturn.acquireUninterruptibly();
    });
    private final Mono<Void> call = blocking.subscribeOn(Schedulers.boundedElastic());

    @ParameterizedTest
    @ValueSource(strings = {"cancelled", "failed", "replaced", "detached", "after a future", "after a delay"})
    void lockOutlastsABlockingCallThatWasGivenUp(String how, @TempDir Path directory) throws InterruptedException {
        var node = start(directory);
        FencedLock lock = Recipes.over(node).lock("invoice");
        Sinks.One<String> timeout = Sinks.one();
        CompletableFuture<String> response = new CompletableFuture<>();
        Mono<Void> work = switch (how) {
            // The future has its subscriber before it is completed, by a thread that knows of no lock.
            case "after a future" ->
                Mono.when(
                        Mono.fromFuture(response).then(call),
                        Mono.fromRunnable(() -> new Thread(() -> response.complete("ok")).start()));
            case "after a delay" ->
                Mono.delay(Duration.ofMillis(1), Schedulers.boundedElastic()).then(blocking);
            case "failed" -> call.timeout(timeout.asMono());
            case "replaced" -> call.timeout(timeout.asMono(), Mono.empty());
            case "detached" -> Mono.fromRunnable(call::subscribe).then(Mono.never());
            default -> call;
        };
        Disposable guard = lock.guard(work).onErrorComplete().subscribe();
        assertThat(begun.tryAcquire(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();

        timeout.tryEmitValue("now").orThrow();
        guard.dispose();

        try {
            if (!how.equals("detached")) {
                StepVerifier.create(lock.tryAcquire()).expectComplete().verify(WAIT);
                mayReturn.release();
            }
            StepVerifier.create(lock.guard(Mono.just("next")))
                    .expectNext("next")
                    .expectComplete()
                    .verify(WAIT);
        } finally {
            mayReturn.release();
            node.close().block(WAIT);
        }
    }

    @Test
    void closeKeepsALockUntilItsBlockingCallHasReturned(@TempDir Path directory) throws InterruptedException {
        var node = start(directory);
        Recipes closing = Recipes.over(node);
        FencedLock other = Recipes.over(node).lock("invoice");
        closing.lock("invoice").guard(call).onErrorComplete().subscribe();
        assertThat(begun.tryAcquire(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();

        CompletableFuture<Void> closed = closing.close().toFuture();

        try {
            StepVerifier.create(other.tryAcquire()).expectComplete().verify(WAIT);
            mayReturn.release();
            assertThat(closed).succeedsWithin(WAIT);
            StepVerifier.create(other.tryAcquire())
                    .expectNextCount(1)
                    .expectComplete()
                    .verify(WAIT);
        } finally {
            mayReturn.release();
            node.close().block(WAIT);
        }
    }

    @Test
    void closeEndsButKeepsTheLockIfItsBlockingCallDoesNotReturn(@TempDir Path directory) throws InterruptedException {
        var node = start(directory);
        Recipes closing = Recipes.over(node, WAIT.multipliedBy(2));
        closing.lock("invoice").guard(call).onErrorComplete().subscribe();
        assertThat(begun.tryAcquire(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();

        try {
            StepVerifier.create(closing.close()).expectComplete().verify(WAIT);
            StepVerifier.create(Recipes.over(node).lock("invoice").tryAcquire())
                    .expectComplete()
                    .verify(WAIT);
        } finally {
            mayReturn.release();
            node.close().block(WAIT);
        }
    }

    @Test
    void itemIsNotHandledAgainWhileItsTimedOutCallRuns(@TempDir Path directory) {
        var node = start(directory);
        DelayedQueue<String> queue = Recipes.over(node).queue("mails", Codec.utf8());
        Sinks.One<String> timeout = Sinks.one();
        Mono<Void> timedOut = Mono.<Void>fromRunnable(() -> {
                    // The timeout has to come from another thread, as that of a timer does.
                    Schedulers.single()
                            .schedule(() -> timeout.tryEmitValue("now").orThrow());
                    mayReturn.acquireUninterruptibly();
                })
                .subscribeOn(Schedulers.boundedElastic())
                .timeout(timeout.asMono());
        queue.offer("slow").then(queue.offer("second")).block(WAIT);

        Flux<String> handled = queue.consume(
                        Duration.ZERO,
                        item -> item.value().equals("slow") && item.attempt() == 1 ? timedOut : Mono.empty())
                .map(Delivery::value);

        try {
            StepVerifier.create(handled)
                    .expectNext("second")
                    .then(() -> queue.offer("third").subscribe())
                    .expectNext("third")
                    .then(mayReturn::release)
                    .expectNext("slow")
                    .thenCancel()
                    .verify(WAIT);
        } finally {
            mayReturn.release();
            node.close().block(WAIT);
        }
    }

    static RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> start(Path directory) {
        return Objects.requireNonNull(RaftServer.of(
                        new RecipeMachine(),
                        RaftSettings.of(spec -> spec.cluster("c").node("n1").members("n1")))
                .transport(RSocketRaftTransport.listening("127.0.0.1:0"))
                .directory(directory)
                .warmUp(false)
                .start()
                .block(WAIT));
    }
}
