package io.github.reactiveraft.examples.members;

import reactor.core.publisher.Mono;

/** Members that run in this process. */
public interface Running {

    /** Completes when they were closed; fails as soon as one had to stop. */
    Mono<Void> terminated();

    /** Closes all of them, even if one fails. */
    Mono<Void> close();
}
