package io.github.reactiveraft.api.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class SubmissionOutcomeTest {

    private int attemptCount;

    @Test
    void refusalThatIsThrownAfterTheResultDoesNotLetTheCommandRunAgain() {
        Mono<String> command = Submission.of((submission, outcome) -> {
            Mono.just("attempt " + ++attemptCount).subscribe(outcome);
            throw new RaftException.Unavailable("too late");
        });

        StepVerifier.create(command.repeat(1))
                .expectNext("attempt 1", "attempt 1")
                .verifyComplete();
    }

    @Test
    void attemptWithoutAResultCompletesWithoutOne() {
        StepVerifier.create(Submission.once(submission -> Mono.empty())).verifyComplete();
    }

    @Test
    void requestForNothingDeliversNothing() {
        List<String> told = new ArrayList<>();
        AtomicReference<Subscription> subscription = new AtomicReference<>();
        Submission.<String>once(submission -> Mono.just("done")).subscribe(told::add, null, null, subscription::set);

        requireNonNull(subscription.get()).request(0);
        assertThat(told).isEmpty();

        requireNonNull(subscription.get()).request(1);
        assertThat(told).containsExactly("done");
    }
}
