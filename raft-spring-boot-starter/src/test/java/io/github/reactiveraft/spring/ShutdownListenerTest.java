package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.RecipeName;
import io.github.reactiveraft.recipes.Recipes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@Tag("slow")
class ShutdownListenerTest extends ApplicationFixture {

    /** Its request takes a lock for good, and does its work only when the shutdown has begun. */
    @RestController
    static class Slow {
        private final CompletableFuture<Lease> locked = new CompletableFuture<>();
        private final CompletableFuture<ContextClosedEvent> closing = new CompletableFuture<>();
        private final Recipes recipes;

        Slow(Recipes recipes) {
            this.recipes = recipes;
        }

        @EventListener
        void on(ContextClosedEvent event) {
            closing.complete(event);
        }

        @PostMapping("/slow")
        Mono<String> slow() {
            return recipes.lock("job")
                    .acquire()
                    .doOnNext(locked::complete)
                    .flatMap(lease -> Mono.fromFuture(closing)
                            .thenMany(Flux.range(0, 30)
                                    .concatMap(n -> recipes.counter("work").add(1)))
                            .last()
                            .map(count -> count + " done, held: " + lease.isHeld()));
        }
    }

    /** Stands for the web server, which waits for its responses before any bean is destroyed. */
    static class Draining implements SmartLifecycle {
        private Runnable drain = () -> {};
        private boolean hasDrained;

        @Override
        public void start() {}

        @Override
        public void stop() {
            drain.run();
            hasDrained = true;
        }

        @Override
        public boolean isRunning() {
            return true;
        }
    }

    @Test
    void watchesEndBeforeTheWebServerWaits() {
        start(node(2, 2) + " raft.members=n2=" + address(2));
        var application = start(node(1, 1) + " raft.recipes.seeds=" + address(2), Total.class, Draining.class);
        Recipes recipes = application.getBean(Recipes.class);
        List<CompletableFuture<Void>> watches = Stream.of(
                        totalOf(application).watch(),
                        totalOf(application).watch(1),
                        recipes.map("m", Codec.utf8()).watch(),
                        recipes.atomicValue("v", Codec.utf8()).watch(),
                        recipes.service("s", Codec.utf8()).watch(),
                        recipes.leaderLatch("l").leaders())
                .map(watch -> watch.then().toFuture())
                .toList();
        Draining server = application.getBean(Draining.class);
        server.drain = () -> assertThat(watches)
                .allSatisfy(watch -> assertThat(watch)
                        .failsWithin(LIMIT)
                        .withThrowableThat()
                        .withCauseInstanceOf(RaftException.Closed.class));

        application.close();

        assertThat(server.hasDrained).isTrue();
    }

    @Test
    void eachKindOfRecipeIsKnownToHaveAWatchOrNot() {
        assertThat(RecipeName.kinds())
                .as("If a new kind has a watch, add it to WatchShutdown and to the test above")
                .filteredOn(kind -> !WatchShutdown.WATCHED_KINDS.contains(kind))
                .containsExactly("counter", "ids", "lock", "queue", "rate", "semaphore");
    }

    @Test
    void workGoesOnAndAWatchThatIsRetriedAtOnceHoldsNothingUp() {
        var application = start(node(1, 1), Draining.class);
        Recipes recipes = application.getBean(Recipes.class);
        var queue = recipes.queue("q", Codec.utf8());
        CompletableFuture<?> delivered = queue.consume(Duration.ofSeconds(1), item -> Mono.empty())
                .next()
                .toFuture();
        Lease first = recipes.lock("job").acquire().blockOptional(LIMIT).orElseThrow();
        CompletableFuture<Lease> second = recipes.lock("job").acquire().toFuture();
        RaftNode<?, ?, ?> node = nodeOf(application);
        Thread closing = Thread.currentThread();
        AtomicInteger failuresWhileClosing = new AtomicInteger();
        Disposable cache = node.watch()
                .doOnError(failure -> failuresWhileClosing.addAndGet(closing.equals(Thread.currentThread()) ? 1 : 0))
                .retry(1000)
                .subscribe(change -> {}, failure -> {});
        Draining server = application.getBean(Draining.class);
        server.drain = () -> {
            cache.dispose();
            first.release().then(queue.offer("last")).block(LIMIT);
            assertThat(second).succeedsWithin(LIMIT);
            assertThat(delivered).succeedsWithin(LIMIT);
        };

        application.close();

        assertThat(server.hasDrained).isTrue();
        assertThat(failuresWhileClosing).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaderHandsOverBeforeTheWebServerWaits(boolean isHosting) {
        String mode = isHosting ? HostingTest.HOSTING + " raft.hosting.recipes=false" : "";
        start(node(2, 2) + mode, Total.class);
        var application = start(node(1, 2) + mode, Total.class, Draining.class);
        RaftNode<?, ?, ?> leader = Member.of(application)
                .orElseThrow()
                .host()
                .replicas()
                .next()
                .blockOptional(LIMIT)
                .orElseThrow()
                .node();
        await().atMost(LIMIT).until(() -> leader.health().isReady());
        leader.admin().transferLeadership(leader.id()).block(LIMIT);
        Draining server = application.getBean(Draining.class);
        server.drain = () -> await().atMost(LIMIT).until(() -> leader.status().role() != Role.LEADER);

        application.close();

        assertThat(server.hasDrained).isTrue();
    }

    @Test
    void requestsEndThenLocksAreGivenBackThenTheLeaderHandsOver() {
        var n2 = start(node(2, 3));
        start(node(3, 3));
        var n1 = start(
                node(1, 3) + " raft.recipes.session-timeout=1h raft.timing.election-timeout-max=5s",
                Everything.class,
                Slow.class);
        RaftNode<?, ?, ?> leader = nodeOf(n1);
        await().atMost(LIMIT).until(() -> leader.health().isReady());
        leader.admin().transferLeadership(leader.id()).block(LIMIT);
        Mono<String> response = http(n1, "POST", "/slow");
        assertThat(n1.getBean(Slow.class).locked).succeedsWithin(LIMIT);
        var successor = leader.leaders()
                .flatMap(change -> Mono.justOrEmpty(change.leader()))
                .any(id -> !id.equals(leader.id()))
                .toFuture();

        assertThat(n1.getBeanFactory().getDependentBeans("raftClient")).contains("raftRecipes");

        n1.close();

        assertThat(leader.status().hasEnded()).isTrue();
        assertThat(successor).isCompletedWithValue(true);
        assertThat(response.block(LIMIT)).isEqualTo("200 30 done, held: true");
        assertThat(n2.getBean(Recipes.class).lock("job").tryAcquire().block(LIMIT))
                .isNotNull();
        // While there is a quorum to end its session.
        n2.close();
    }
}
