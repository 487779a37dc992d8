package io.github.reactiveraft.api.session;

import java.util.function.Function;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;

/**
 * A {@code Mono} that continues once with another one after a failure, and runs a callback right before its last signal
 * or when it is cancelled. See {@link ResumingSubscriber}.
 */
final class ResumeOnceMono<T> extends Mono<T> {

    private final Mono<T> source;
    private final Function<Throwable, Mono<T>> resume;
    private final Runnable end;

    /**
     * To be subscribed to once.
     *
     * @param resume continues after a failure, perhaps with the same failure
     * @param end called once
     */
    ResumeOnceMono(Mono<T> source, Function<Throwable, Mono<T>> resume, Runnable end) {
        this.source = source;
        this.resume = resume;
        this.end = end;
    }

    @Override
    public void subscribe(CoreSubscriber<? super T> actual) {
        source.subscribe(new ResumingSubscriber<T, T>(actual) {
            private static final long serialVersionUID = 1L;

            @Override
            Mono<T> resume(Throwable failure) {
                return resume.apply(failure);
            }

            @Override
            T convert(T value) {
                return value;
            }

            @Override
            void ended() {
                end.run();
            }
        });
    }
}
