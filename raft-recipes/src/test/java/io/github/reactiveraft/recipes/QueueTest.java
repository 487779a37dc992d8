package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class QueueTest extends RecipesFixture {

    private DelayedQueue<String> queue(String name) {
        return first.recipes.queue(name, Codec.utf8());
    }

    @Test
    void itemsAreCountedAndCancelledUnlessAConsumerHasThem() {
        long taken = await(queue("q").offer("taken"));
        inBackground(queue("q").consume(SECOND, item -> Mono.never()));
        long ready = await(queue("q").offer("ready"));
        List<Long> delayed =
                await(queue("q").offer("later", Duration.ofDays(30)).repeat(2).collectList());

        assertThat(await(queue("q").size())).isEqualTo(new QueueSizeAndRemovalRules.Counted(1, 3, 1));
        verify(Flux.just(taken, ready, ready, delayed.get(1)).concatMap(queue("q")::cancel))
                .expectNext(false, true, false, true)
                .verifyComplete();
        assertThat(await(queue("q").clear())).isEqualTo(2);
        assertThat(await(queue("q").size()).totalCount()).isOne();
    }

    @Test
    void clearThatFailsAfterItsFirstBatchDoesNotSayThatNothingWasDone() {
        Queue<RecipeMessage> answers =
                new ArrayDeque<>(List.of(new MessageTypes.Numeric(QueueSizeAndRemovalRules.MOST_CLEARED)));
        Mono<RecipeMessage> answer = Mono.fromSupplier(answers::poll)
                .switchIfEmpty(Mono.error(() -> new RaftException.Unavailable("No leader")));
        Mono<Long> clear = clearWith(answer);

        verify(clear).verifyError(RaftException.OutcomeUnknown.class);
        verify(clear)
                .verifyErrorMatches(
                        failure -> failure instanceof RaftException.Unavailable atOnce && atOnce.isDefinitelyNotDone());
    }

    @Test
    void clearSendsNoBatchAfterOneThatIsNotFull() {
        AtomicInteger sentCount = new AtomicInteger();
        Mono<RecipeMessage> answer =
                Mono.<RecipeMessage>just(new MessageTypes.Numeric(3)).doFirst(sentCount::incrementAndGet);

        assertThat(await(clearWith(answer))).isEqualTo(3);
        assertThat(sentCount).hasValue(1);
    }

    @SuppressWarnings("unchecked")
    private Mono<Long> clearWith(Mono<RecipeMessage> answer) {
        var client = (RaftClient<RecipeMessage, RecipeMessage, RecipeMessage>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RaftClient.class}, (proxy, method, arguments) -> answer);
        return Recipes.over(client, TIMEOUT, cluster.scheduler())
                .queue("q", Codec.utf8())
                .clear();
    }

    @Test
    void anItemThatFailsEachAttemptGoesToTheDeadLetters() {
        long id = await(queue("q").offer("poison"));
        List<Long> attempts = new ArrayList<>();

        inBackground(queue("q").withDeliveryLimit(3, queue("dead")).consume(Duration.ZERO, item -> {
            attempts.add(item.attempt());
            return Mono.error(new IllegalStateException("As planned"));
        }));
        Delivery<String> dead =
                await(queue("dead").consume(SECOND, item -> Mono.empty()).next());

        assertThat(attempts).containsExactly(1L, 2L, 3L);
        assertThat(dead).isEqualTo(new Delivery<>(id, "poison", 1, dead.token()));
        assertThat(await(queue("q").size()).totalCount()).isZero();
    }

    @Test
    void onErrorContinueOfTheSubscriberDoesNotTurnAFailureIntoASuccess() {
        run(queue("q").offer("no number"));

        List<Delivery<String>> done = inBackground(queue("q")
                .consume(TIMEOUT, item -> Flux.just(item.value()).map(Integer::parseInt))
                .onErrorContinue((failure, value) -> {}));

        assertThat(done).isEmpty();
        assertThat(await(queue("q").size()).totalCount()).isOne();
    }

    @Test
    void stoppingManyConsumersCostsOnlyTheAttemptThatHadBegun() {
        run(queue("q").offer("healthy"));
        Disposable consumers = Flux.range(0, 8)
                .flatMap(n -> queue("q").consume(SECOND, item -> Mono.never()))
                .subscribe();
        cluster.advance(SECOND);

        consumers.dispose();
        cluster.advance(SECOND);

        assertThat(nextAttempt()).isEqualTo(2);
    }

    @Test
    void soDoesStoppingThemWhileTheClusterIsOverloaded() {
        run(queue("q").offer("healthy"));
        Disposable working = queue("q").consume(SECOND, item -> Mono.never()).subscribe();
        settle();
        Disposable waiting = Flux.range(0, 7)
                .flatMap(n -> queue("q").consume(SECOND, item -> Mono.never()))
                .subscribe();
        settle();
        first.isOverloaded = true;
        waiting.dispose();
        cluster.advance(Duration.ofMillis(700));
        first.isOverloaded = false;

        working.dispose();
        cluster.advance(SECOND.multipliedBy(2));

        assertThat(nextAttempt()).isEqualTo(2);
    }

    @Test
    void consumersThatWaitedInALostSessionCostNoAttempt() {
        Disposable consumers = Flux.range(0, 8)
                .flatMap(n -> second.recipes.queue("q", Codec.utf8()).consume(SECOND, item -> Mono.never()))
                .subscribe();
        settle();
        second.answers.pause();
        run(queue("q").offer("healthy"));

        cluster.advance(TIMEOUT.minus(SECOND));
        consumers.dispose();

        assertThat(nextAttempt()).isOne();
    }

    private long nextAttempt() {
        return await(queue("q").consume(SECOND, item -> Mono.empty()).next()).attempt();
    }

    @Test
    void anItemWhoseHandlerIsAlwaysCancelledGoesToTheDeadLetters() {
        run(queue("q").offer("endless"));
        List<Long> attempts = new ArrayList<>();

        run(queue("q")
                .withDeliveryLimit(2, queue("dead"))
                .consume(SECOND, item -> Mono.never().doFirst(() -> attempts.add(item.attempt())))
                .take(SECOND, cluster.scheduler())
                .repeat(3));

        assertThat(attempts).containsExactly(1L, 2L);
        assertThat(await(queue("dead").size()).readyCount()).isOne();
    }

    @Test
    void aRevokedItemStaysUntilItsTimeAndKeepsItsAttemptHoweverOftenItIsWithdrawn() {
        HandFedMachine state = new HandFedMachine();
        SessionRules.Id revoked = state.apply(new SessionRules.OpenAs(new SessionRules.Open(1_000), ""));
        SessionRules.Id next = state.apply(new SessionRules.Open(9_000));
        state.apply(new QueueRules.Offer("queue/q", EncodedValue.of(Codec.utf8(), "item"), 0));
        state.apply(new ClaimRules.Acquire(revoked, 1, new QueueRules.NextItem("queue/q"), true));
        state.apply(new ClaimRules.Acquire(next, 1, new QueueRules.NextItem("queue/q"), true));
        state.apply(new RevocationRules.RevokeHolders("queue/q", RevocationRules.ANY_TOKEN));

        state.apply(new QueueSizeAndRemovalRules.Withdraw(revoked, 1));
        state.apply(new QueueSizeAndRemovalRules.Withdraw(revoked, 1));

        assertThat(state.ask(new QueueRules.Fetch(next, 1)).items()).isEmpty();
        state.pass(1_000);
        state.apply(new SessionRules.Renew(next));
        assertThat(state.ask(new QueueRules.Fetch(next, 1)).items())
                .extracting(QueueRules.Item::attempts)
                .containsExactly(2L);
    }

    @Test
    void anItemThatHasKilledItsConsumerGoesToTheDeadLetters() {
        run(queue("q").offer("poison"));
        inBackground(second.recipes.queue("q", Codec.utf8()).consume(SECOND, item -> Mono.never()));
        second.threads.pause();

        List<Delivery<String>> handled =
                inBackground(queue("q").withDeliveryLimit(1, queue("dead")).consume(SECOND, item -> Mono.empty()));
        cluster.advance(TIMEOUT.plus(SECOND));

        assertThat(handled).isEmpty();
        assertThat(await(queue("dead").size()).readyCount()).isOne();
        assertThatIllegalArgumentException().isThrownBy(() -> queue("q").withDeliveryLimit(1, queue("q")));
    }

    @Test
    void anItemThatCannotMoveDoesNotKeepItsConsumerBusy() {
        run(first.recipes.queue("q", Codec.bytes()).offer(new byte[1 << 20]));
        run(cluster.submit(new QuotaRules.Announce(new QuotaRules.Share("n1", 1 << 20), List.of("n1"))));
        long before = cluster.leader().raft().orElseThrow().status().lastIndex();

        inBackground(queue("q")
                .withDeliveryLimit(1, queue("dead"))
                .consume(Duration.ZERO, item -> Mono.error(new IllegalStateException("As planned"))));
        cluster.advance(SECOND.multipliedBy(2));

        assertThat(cluster.leader().raft().orElseThrow().status().lastIndex() - before)
                .isLessThan(30);
        assertThat(await(queue("q").size()).totalCount()).isOne();
    }
}
