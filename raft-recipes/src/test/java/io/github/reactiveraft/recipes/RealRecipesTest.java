package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Real threads and sockets, embedded and remote; and the code that the manual shows. */
class RealRecipesTest {

    private final RSocketRaftTransport transport = RSocketRaftTransport.listening("127.0.0.1:0");
    private final List<Long> tokens = new CopyOnWriteArrayList<>();
    private RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> node;
    private RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> remote;
    private Recipes recipes;

    @BeforeEach
    void start() {
        node = RaftServer.of(
                        new RecipeMachine(),
                        RaftSettings.of(s -> s.cluster("recipes").node("n1").members("n1")))
                .transport(transport)
                .storage(new MemoryStorage())
                .start()
                .blockOptional()
                .orElseThrow();
        String address = transport.address();
        // snippet: connect
        var client = RSocketRaftClient.of(new RecipeMachine(), "recipes")
                .seeds(address)
                .connect()
                .blockOptional()
                .orElseThrow();
        Recipes recipes = Recipes.over(client);
        // end
        this.remote = client;
        this.recipes = recipes;
    }

    @AfterEach
    void stop() {
        recipes.close().then(remote.close()).then(node.close()).block();
    }

    @Test
    void guardedWorkGetsItsToken() {
        // snippet: guard
        Mono<String> receipt = recipes.lock("invoice/17").guard(lease -> pay(17, lease.token()));
        // end

        StepVerifier.create(receipt.repeat(1)).expectNext("paid 17", "paid 17").verifyComplete();
        assertThat(tokens).hasSize(2).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void anItemIsHandledAndARateIsKept() {
        DelayedQueue<String> mails = recipes.queue("mails", Codec.utf8());
        Mono<Long> id = mails.offer("welcome");
        Flux<Delivery<String>> sent = mails.withDeliveryLimit(5, recipes.queue("undeliverable", Codec.utf8()))
                .consume(Duration.ofSeconds(30), delivery -> send(delivery.value()));

        Mono<Duration> wait = recipes.rateLimiter("api", 100, Duration.ofHours(1))
                .attempt(60)
                .filter(decision -> !decision.isAllowed())
                .map(RateDecision::retryAfter);

        StepVerifier.create(id.then(sent.next()).map(Delivery::value))
                .expectNext("welcome")
                .verifyComplete();
        StepVerifier.create(wait.repeat(1))
                .assertNext(time -> assertThat(time).isBetween(Duration.ofMinutes(10), Duration.ofMinutes(13)))
                .verifyComplete();
    }

    private static Mono<String> send(String mail) {
        return Mono.just("sent " + mail);
    }

    @Test
    void clientOfAClusterThatIsBootstrappedAgainSharesNothingWithNewClients() {
        Lease old = recipes.lock("x").acquire().blockOptional().orElseThrow();
        String address = transport.address();
        node.close().block();

        node = RaftServer.of(
                        new RecipeMachine(),
                        RaftSettings.of(s -> s.cluster("recipes").node("n1").members("n1")))
                .transport(RSocketRaftTransport.listening(address))
                .storage(new MemoryStorage())
                .start()
                .blockOptional()
                .orElseThrow();
        Recipes embedded = Recipes.over(node);
        Lease fresh = embedded.lock("x").acquire().blockOptional().orElseThrow();
        ClusterId id = node.clusterIds().next().blockOptional().orElseThrow();
        remote.clusterIds().filter(id::equals).next().and(old.ended()).block();

        assertThat(List.of(old.isHeld(), fresh.isHeld())).containsExactly(false, true);
        assertThat(recipes.counter("visits")
                        .add(2)
                        .then(embedded.counter("visits").add(1))
                        .block())
                .isEqualTo(3);
        embedded.close().block();
    }

    @Test
    void cancellationsAtAnyMomentLeaveNoLeaseBehind() {
        Recipes embedded = Recipes.over(node);
        RandomGenerator random = new SplittableRandom(1);
        AtomicInteger inside = new AtomicInteger();
        Flux<Integer> holders = Flux.range(0, 200)
                .flatMap(
                        n -> (n % 2 == 0 ? recipes : embedded)
                                .lock("x")
                                .guard(Mono.fromSupplier(inside::incrementAndGet)
                                        .delayElement(Duration.ofNanos(100_000))
                                        .doOnNext(count -> inside.decrementAndGet())),
                        4);
        Flux<Void> quitters = Flux.range(0, 1_000)
                .flatMap(
                        n -> (n % 2 == 0 ? recipes : embedded)
                                .lock("x")
                                .guard(Mono.<Void>never())
                                .take(Duration.ofNanos(random.nextInt(3_000_000))),
                        4);

        assertThat(holders.collectList()
                        .zipWith(quitters.count(), (counts, none) -> counts)
                        .block())
                .hasSize(200)
                .containsOnly(1);

        StepVerifier.create(embedded.lock("x").acquire().then(embedded.close())).verifyComplete();
    }

    private Mono<String> pay(int invoice, long token) {
        tokens.add(token);
        return Mono.just("paid " + invoice);
    }
}
