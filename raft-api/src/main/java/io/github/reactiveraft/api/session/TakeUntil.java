package io.github.reactiveraft.api.session;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * {@link Flux#takeUntilOther} for a signal that may be an error. Reactor's operator passes that error on but leaves its
 * source subscribed, so a watch that has failed would keep its cursor and its stream on the connection.
 */
public final class TakeUntil {

    private TakeUntil() {}

    /** Cancels the source at the first signal of the other publisher; fails if that signal is an error. */
    public static <T> Flux<T> other(Flux<T> source, Publisher<?> other) {
        return Flux.defer(() -> {
            AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
            return source.takeUntilOther(
                            Flux.from(other).doOnError(failure::set).onErrorComplete())
                    .concatWith(Mono.defer(() -> Mono.justOrEmpty(failure.get()).flatMap(Mono::error)));
        });
    }
}
