package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.test.StepVerifier;
import reactor.test.publisher.TestPublisher;
import reactor.test.scheduler.VirtualTimeScheduler;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

class UserCodeGuardTest {

    private final StackOverflowError fatal = new StackOverflowError("for Reactor");

    private final List<Object> told = new ArrayList<>();

    @SuppressWarnings("TypeParameterUnusedInFormals")
    private <T> T raise(Object ignored) {
        throw fatal;
    }

    @Test
    void exceptionEndsOnlyItsOwnSubscription() {
        TestPublisher<Integer> ours = TestPublisher.create();
        Flux<Integer> shielded = UserCodeGuard.around(ours.flux());
        shielded.map(this::<Integer>raise).subscribe(told::add, told::add);
        shielded.subscribe(told::add, told::add);

        ours.next(1, 2);

        assertThat(told).containsExactly(fatal, 1, 2);
        ours.assertSubscribers(1);
    }

    @Test
    void exceptionAfterTheEndIsReported() {
        UserCodeGuard.around(Flux.just(1), told::add)
                .collectList()
                .map(this::<Integer>raise)
                .subscribe(told::add, told::add);

        assertThat(told).containsExactly(fatal);
    }

    @Test
    void hooksStayOutsideAndOtherKeysPass() {
        Mono<ContextView> inside = UserCodeGuard.around(Mono.deferContextual(Mono::just))
                .onErrorContinue((failure, value) -> {})
                .doOnDiscard(Object.class, value -> {})
                .contextWrite(Context.of("trace", "17"));

        StepVerifier.create(inside.flatMapIterable(context ->
                                context.stream().map(Map.Entry::getKey).toList())
                        .collectList())
                .assertNext(keys -> assertThat(keys).containsExactlyInAnyOrder("trace", SubscriberHooks.class))
                .verifyComplete();
    }

    @Test
    void hooksReachTheApplicationsOwnStreamButNoHandler() {
        Flux<Integer> theirs = SubscriberHooks.restoredFor(Flux.just("1", "x").map(Integer::parseInt));

        StepVerifier.create(UserCodeGuard.around(theirs).onErrorContinue((failure, value) -> {}))
                .expectNext(1)
                .verifyComplete();
        StepVerifier.create(UserCodeGuard.around(SubscriberHooks.withheldFrom(theirs))
                        .onErrorContinue((failure, value) -> {}))
                .expectNext(1)
                .verifyError(NumberFormatException.class);
    }

    @Test
    void retriesWithinASignalPauseAfterAWhile() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        TestPublisher<Integer> node = TestPublisher.create();
        Mono<Integer> refused = Mono.defer(() -> UserCodeGuard.around(Mono.error(new IllegalStateException("full"))));
        UserCodeGuard.around(node.mono())
                .then(refused.doOnError(told::add).retry(1_000))
                .onErrorComplete()
                .subscribe();

        Runnable end = SignalTurn.simulate(() -> clock);
        try {
            node.complete();
            assertThat(told).hasSize(64);
            clock.advanceTimeBy(Duration.ofMillis(10));
            assertThat(told).hasSize(2 * 64);
            clock.advanceTimeBy(Duration.ofSeconds(1));
            assertThat(told).hasSize(1_001);
        } finally {
            end.run();
        }
    }

    @Test
    void retriesPauseAlsoIfEachFailureComesInATurnOfItsOwn() {
        Queue<Runnable> closedLoop = new ArrayDeque<>();
        Mono<Integer> refused = UserCodeGuard.around(
                Mono.create(sink -> closedLoop.add(() -> sink.error(new IllegalStateException("closed")))));
        refused.doOnError(told::add).retry(1_000).onErrorComplete().subscribe();

        Runnable end = SignalTurn.simulate(VirtualTimeScheduler::create);
        try {
            while (!closedLoop.isEmpty()) {
                closedLoop.remove().run();
            }
        } finally {
            end.run();
        }

        assertThat(told).hasSize(64);
    }

    @Test
    void valueThatComesAfterTheCancellationIsDiscarded() {
        TestPublisher<Integer> ours = TestPublisher.createNoncompliant(TestPublisher.Violation.DEFER_CANCELLATION);
        UserCodeGuard.around(ours.mono())
                .doOnDiscard(Integer.class, told::add)
                .subscribe()
                .dispose();

        ours.next(1);

        assertThat(told).containsExactly(1);
    }

    @Test
    void callsOnTheApplicationsOwnThreadNeverPause() {
        UserCodeGuard.around(Mono.just(1)).repeat(999).subscribe(told::add);

        assertThat(told).hasSize(1_000);
    }

    @Test
    void signalsPassUnchanged() {
        StepVerifier.create(UserCodeGuard.around(Flux.range(1, 3)), 1)
                .expectNext(1)
                .thenRequest(2)
                .expectNext(2, 3)
                .verifyComplete();
        StepVerifier.create(UserCodeGuard.around(Mono.error(new IllegalStateException("ours"))))
                .verifyErrorMessage("ours");
    }

    @Test
    void nothingPassesAfterCancellation() {
        TestPublisher<Integer> ours = TestPublisher.create();
        UserCodeGuard.around(ours.flux()).subscribe(told::add, told::add).dispose();

        ours.assertCancelled();
        assertThat(told).isEmpty();
    }

    @Test
    void publisherThatThrowsFails() {
        List<Publisher<Integer>> theirs = List.of(
                this::raise, Flux.just(1).doOnRequest(this::raise), Flux.just(1).map(this::raise));

        theirs.forEach(each -> UserCodeGuard.from(each).subscribe(told::add, told::add));

        assertThat(told).containsExactly(fatal, fatal, fatal);
    }

    @Test
    void publisherThatThrowsAfterItsSubscriptionIsCancelled() {
        TestPublisher<Integer> source = TestPublisher.create();
        Publisher<Integer> theirs = subscriber -> {
            source.subscribe(subscriber);
            throw fatal;
        };

        UserCodeGuard.from(theirs).subscribe(told::add, told::add);

        source.assertCancelled();
        assertThat(told).containsExactly(fatal);
    }

    /** Reactor's operators fuse their queues, and the guard has none. */
    @Test
    void operatorsCanFollowAnySource() {
        StepVerifier.create(UserCodeGuard.around(Mono.fromSupplier(() -> 1)).map(one -> one + 1))
                .expectNext(2)
                .verifyComplete();
        StepVerifier.create(UserCodeGuard.around(Flux.range(1, 3))
                        .map(one -> one + 1)
                        .filter(one -> one > 2))
                .expectNext(3, 4)
                .verifyComplete();
    }

    @Test
    void exceptionAfterACancellationIsDroppedAndNotSignalled() {
        List<Throwable> dropped = new ArrayList<>();

        UserCodeGuard.around(Flux.just(1)).subscribe(new Throwing(true, dropped));

        assertThat(told).isEmpty();
        assertThat(dropped).containsExactly(fatal);
    }

    @Test
    void exceptionIsSignalledEvenIfThePublisherHasGivenNoSubscription() {
        List<Throwable> dropped = new ArrayList<>();

        UserCodeGuard.<Integer>from(subscriber -> subscriber.onNext(1)).subscribe(new Throwing(false, dropped));

        assertThat(told).containsExactly(fatal);
        assertThat(dropped).isEmpty();
    }

    @Test
    void toolsThatScanAStreamFindTheSubscriberBehindTheGuard() {
        BaseSubscriber<Integer> subscriber = new BaseSubscriber<>() {};
        List<Scannable> guards = new ArrayList<>();

        UserCodeGuard.around(Flux.<Integer>from(guard -> guards.add(Scannable.from(guard))))
                .subscribe(subscriber);

        assertThat(guards.get(0).scanUnsafe(Scannable.Attr.ACTUAL)).isSameAs(subscriber);
        assertThat(guards.get(0).scanUnsafe(Scannable.Attr.PARENT)).isNull();
    }

    @Test
    void callFromTheApplicationsOwnThreadIsNoRoundOfTheTurnThatAnswersIt() {
        Mono<Integer> refused = UserCodeGuard.around(Mono.error(new IllegalStateException("full")));

        Runnable end = SignalTurn.simulate(VirtualTimeScheduler::create);
        try {
            UserCodeGuard.around(Mono.empty())
                    .then(refused.doOnError(told::add).retry(1_000))
                    .subscribe();
        } finally {
            end.run();
        }

        assertThat(told).hasSize(64);
    }

    /** Throws at its first value. */
    private final class Throwing implements CoreSubscriber<Integer> {

        private final boolean cancelsFirst;
        private final Consumer<Throwable> onDropped;
        private Subscription subscription = Operators.emptySubscription();

        Throwing(boolean cancelsFirst, List<Throwable> dropped) {
            this.cancelsFirst = cancelsFirst;
            this.onDropped = dropped::add;
        }

        @Override
        public Context currentContext() {
            return Context.of("reactor.onErrorDropped.local", onDropped);
        }

        @Override
        public void onSubscribe(Subscription given) {
            subscription = given;
            given.request(1);
        }

        @Override
        public void onNext(Integer value) {
            if (cancelsFirst) {
                subscription.cancel();
            }
            throw fatal;
        }

        @Override
        public void onError(Throwable failure) {
            told.add(failure);
        }

        @Override
        public void onComplete() {
            told.add("complete");
        }
    }
}
