package io.github.reactiveraft.core.runtime.internal.group;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Where a node calls its state machine: on the loop, or on {@link BlockingThreads threads that may block} (ADR 0054).
 * The methods are called on the loop, except where they say otherwise.
 */
public interface MachineThreads {

    /** For a state machine that does not block: every call is made at once. */
    // No deadlock: the class is used only here, so no thread can initialise it first.
    @SuppressWarnings("ClassInitializationDeadlock")
    MachineThreads LOOP = new MachineThreads() {};

    /**
     * Changes the state on subscription, and answers on the loop. After a failure, the state is not read any more.
     *
     * @param work returns the index that the state has reached
     */
    default Mono<Long> change(LongSupplier work) {
        return Mono.fromSupplier(work::getAsLong);
    }

    /**
     * Looks at the state on subscription, between two changes, and answers on the state machine's thread. Fails if a
     * change has failed.
     */
    default <T> Mono<T> look(Supplier<T> reader) {
        return Mono.fromSupplier(reader);
    }

    /** Captures the state before any later change, whenever the chunks are read. The supplier must not throw. */
    default Flux<ByteBuffer> capture(Supplier<Publisher<ByteBuffer>> snapshot) {
        return Flux.from(snapshot.get());
    }

    /** Replaces the state; on any thread. The state is read again only after the next {@link #change}. */
    default Mono<Void> restore(Flux<ByteBuffer> chunks, Function<Flux<ByteBuffer>, Mono<Void>> restorer) {
        return restorer.apply(chunks);
    }

    /** Lets the loop have the answer to a question about the state, right after a change. Call it before the start. */
    default <T> Supplier<Optional<T>> afterChange(Supplier<Optional<T>> question) {
        return question;
    }

    /** The entries up to this index wait to be applied. */
    default void committed(long index) {}

    /** How long commands or reads have to wait for the threads at present; from any thread. */
    default Duration delay() {
        return Duration.ZERO;
    }

    /** Completes, on any thread, when all calls that were begun before the subscription have returned. */
    default Mono<Void> idle() {
        return Mono.empty();
    }
}
