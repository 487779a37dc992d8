package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.test.publisher.TestPublisher;
import reactor.util.context.Context;

/** The test signals in place of the first {@code Mono}. */
class ResumingSubscriberTest {

    private final List<Object> told = new ArrayList<>();
    private final List<Throwable> dropped = new ArrayList<>();
    private final TestPublisher<String> second = TestPublisher.create();
    private final Recorder recorder = new Recorder();
    private final Resuming subscriber = new Resuming();
    private Runnable whileResuming = () -> {};

    private final class Recorder implements CoreSubscriber<String> {

        @Override
        public Context currentContext() {
            Consumer<Throwable> hook = dropped::add;
            return Context.of("reactor.onErrorDropped.local", hook);
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            subscription.request(1);
        }

        @Override
        public void onNext(String value) {
            told.add(value);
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

    @SuppressWarnings("serial") // Never serialized.
    private final class Resuming extends ResumingSubscriber<String, String> {

        Resuming() {
            super(recorder);
        }

        @Override
        Mono<String> resume(Throwable failure) {
            whileResuming.run();
            return second.mono();
        }

        @Override
        String convert(String value) {
            return value;
        }

        @Override
        void ended() {
            told.add("ended");
        }
    }

    @BeforeEach
    void subscribe() {
        subscriber.onSubscribe(Operators.emptySubscription());
    }

    @Test
    void cancellationJustBeforeTheSecondAttemptCancelsThat() {
        whileResuming = subscriber::cancel;

        subscriber.onError(new RaftException.Unavailable("no leader"));

        second.assertWasCancelled();
        assertThat(told).containsExactly("ended");
    }

    @Test
    void signalsAfterTheValueReachNobody() {
        RaftException late = new RaftException.Unavailable("too late");

        subscriber.onNext("first");
        subscriber.onNext("second");
        subscriber.onError(late);

        assertThat(told).containsExactly("ended", "first", "complete");
        assertThat(dropped).containsExactly(late);
        second.assertWasNotSubscribed();
    }
}
