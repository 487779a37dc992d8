package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import reactor.core.publisher.Mono;

/** What became of a {@link BatchItem}. */
public sealed interface BatchOutcome {

    /**
     * The error of an item whose result did not fit into memory together with the other results of its batch. The
     * client gets it by sending the same item again, alone.
     */
    RaftException TOO_LARGE = new RaftException.OutcomeUnknown(
            "The results of this batch are too large together: send the item again alone", null);

    /** The outcome of a call that emits one result. */
    static Mono<BatchOutcome> of(Mono<Bytes> call) {
        return call.<BatchOutcome>map(Done::new)
                // A command must not look as if it was not executed.
                .switchIfEmpty(Mono.error(() -> new RaftException.OutcomeUnknown("The node gave no answer", null)))
                .onErrorResume(failure -> Mono.just(new Failed(failure)));
    }

    /**
     * The command was executed, or the query was answered.
     *
     * @param result the encoded result or answer
     */
    record Done(Bytes result) implements BatchOutcome {}

    /**
     * The item has failed.
     *
     * @param cause the error that the item would have had outside a batch
     */
    record Failed(Throwable cause) implements BatchOutcome {}
}
