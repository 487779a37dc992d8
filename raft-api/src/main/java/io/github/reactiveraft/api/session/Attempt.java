package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Ticket;
import reactor.core.publisher.Mono;

/** Sends one command to the leader, as far as it is known. */
@FunctionalInterface
public interface Attempt<R> {

    /**
     * Sends the command once.
     *
     * @param ticket the same each time, also after a refusal, unless the session has ended and the command was
     *     certainly not executed in it
     * @return the result; or a {@link RaftException}, {@link RaftException.SessionExpired} among them. Except for
     *     {@link RaftException.OutcomeUnknown}, it must hold for the whole attempt: that the command was definitely not
     *     executed, or was executed and has no result. If an attempt sends several requests, the refusal of one does
     *     not prove that. Any other exception counts as an unknown outcome
     */
    Mono<R> send(Ticket ticket);
}
