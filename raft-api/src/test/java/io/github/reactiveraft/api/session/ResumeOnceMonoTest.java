package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.publisher.TestPublisher;

class ResumeOnceMonoTest {

    private final IllegalStateException broken = new IllegalStateException("broken");

    private final List<Object> told = new ArrayList<>();

    private Mono<Integer> guarded(Mono<Integer> source, Mono<Integer> instead) {
        return new ResumeOnceMono<>(source, failure -> instead, () -> told.add("end"))
                .doOnNext(told::add)
                .doOnError(told::add);
    }

    @Test
    void callbackRunsOnceBeforeTheValue() {
        StepVerifier.create(guarded(Mono.just(1), Mono.never())).expectNext(1).verifyComplete();

        assertThat(told).containsExactly("end", 1);
    }

    @Test
    void callbackRunsWithoutAValue() {
        StepVerifier.create(guarded(Mono.empty(), Mono.never())).verifyComplete();

        assertThat(told).containsExactly("end");
    }

    @Test
    void continuesAfterAFailureAndThenRunsTheCallback() {
        TestPublisher<Integer> instead = TestPublisher.create();
        StepVerifier.create(guarded(Mono.error(broken), instead.mono()))
                .then(() -> assertThat(told).isEmpty())
                .then(() -> instead.emit(2))
                .expectNext(2)
                .verifyComplete();

        assertThat(told).containsExactly("end", 2);
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void secondFailureIsFinal() {
        StepVerifier.create(guarded(Mono.error(new IllegalStateException("first")), Mono.error(broken)))
                .verifyErrorMatches(failure -> failure == broken);

        assertThat(told).containsExactly("end", broken);
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void exceptionOfTheResumeFunctionIsTheFailure() {
        Mono<Integer> guarded = new ResumeOnceMono<>(
                Mono.error(new IllegalStateException("first")),
                failure -> {
                    throw broken;
                },
                () -> told.add("end"));

        StepVerifier.create(guarded).verifyErrorMatches(failure -> failure == broken);
        assertThat(told).containsExactly("end");
    }

    @Test
    void cancellationReachesTheSourceAndRunsTheCallback() {
        TestPublisher<Integer> first = TestPublisher.create();
        TestPublisher<Integer> instead = TestPublisher.create();
        StepVerifier.create(guarded(first.mono(), instead.mono()))
                .then(() -> first.error(broken))
                .thenCancel()
                .verify();

        instead.assertCancelled();
        assertThat(told).containsExactly("end");
    }

    @Test
    void failureAfterCancellationIsNotResumed() {
        TestPublisher<Integer> instead = TestPublisher.create();
        TestPublisher<Integer> first = TestPublisher.createNoncompliant(TestPublisher.Violation.CLEANUP_ON_TERMINATE);

        guarded(first.mono(), instead.mono())
                .subscribe(told::add, failure -> {})
                .dispose();
        first.error(broken);

        instead.assertWasNotSubscribed();
        assertThat(told).as("as after any operator, but without a second end").containsExactly("end", broken);
    }

    @Test
    void earlierRequestIsPassedToTheSecondSource() {
        TestPublisher<Integer> first = TestPublisher.create();
        TestPublisher<Integer> instead = TestPublisher.create();

        StepVerifier.create(guarded(first.mono(), instead.mono()), 0)
                .expectSubscription()
                .then(() -> first.error(broken))
                .then(() -> instead.assertWasNotRequested())
                .thenRequest(1)
                .then(() -> instead.emit(3))
                .expectNext(3)
                .verifyComplete();
    }
}
