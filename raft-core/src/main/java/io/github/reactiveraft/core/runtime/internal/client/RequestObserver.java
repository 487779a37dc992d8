package io.github.reactiveraft.core.runtime.internal.client;

import io.github.reactiveraft.api.RaftException;
import reactor.core.publisher.Mono;

/** Sees what becomes of requests, and changes nothing about them. Called on any thread. */
public interface RequestObserver {

    /** The node has turned a request away. */
    default void refused(RaftException reason) {}

    /** Wraps the way of a command from the leader's queue to its result. */
    default <T> Mono<T> proposal(Mono<T> proposal) {
        return proposal;
    }
}
