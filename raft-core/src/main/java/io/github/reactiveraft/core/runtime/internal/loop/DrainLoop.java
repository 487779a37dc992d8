package io.github.reactiveraft.core.runtime.internal.loop;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.Sinks.EmitFailureHandler;

/**
 * Runs work in rounds, one at a time; each takes whatever is there by then. Wake-ups during a round cause one more
 * round, however many they are: nothing is missed, and no rounds pile up.
 */
public final class DrainLoop {

    private final Sinks.Many<Boolean> wakes = Sinks.many().multicast().directBestEffort();

    /** There may be work; never from two threads at once. A later subscriber begins with a round anyway. */
    public void wake() {
        wakes.emitNext(true, EmitFailureHandler.FAIL_FAST);
    }

    /** Runs one round at once and one after every wake-up; ends when one fails. */
    public <T> Flux<T> rounds(Supplier<? extends Publisher<T>> round) {
        return wakes.asFlux().startWith(true).onBackpressureLatest().concatMap(wake -> round.get(), 1);
    }

    /** Likewise, but repeats each round at once while there is more to do. */
    public <T> Flux<T> rounds(Supplier<? extends Publisher<T>> round, BooleanSupplier hasMore) {
        // The last round may refer to a state that is long out of date when the next one comes.
        return rounds(() -> Flux.defer(round).repeat(hasMore).onTerminateDetach());
    }
}
