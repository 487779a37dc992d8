package io.github.reactiveraft.api.session;

import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.publisher.TestPublisher;

class TakeUntilTest {

    private final TestPublisher<String> source = TestPublisher.create();
    private final TestPublisher<String> other = TestPublisher.create();

    @Test
    void anErrorOfTheOtherCancelsTheSourceAndNeedsNoDemand() {
        StepVerifier.create(TakeUntil.other(source.flux(), other), 1)
                .then(() -> source.next("a"))
                .expectNext("a")
                .then(() -> other.error(new IllegalStateException()))
                .verifyError(IllegalStateException.class);

        source.assertCancelled();
    }

    @Test
    void anErrorThatIsThereAlreadyComesFirst() {
        StepVerifier.create(TakeUntil.other(source.flux(), Mono.error(new IllegalStateException())))
                .verifyError(IllegalStateException.class);

        source.assertNoSubscribers();
    }

    @Test
    void theEndOfTheSourceCancelsTheOther() {
        StepVerifier.create(TakeUntil.other(Flux.just("a"), other))
                .expectNext("a")
                .verifyComplete();

        other.assertCancelled();
    }
}
