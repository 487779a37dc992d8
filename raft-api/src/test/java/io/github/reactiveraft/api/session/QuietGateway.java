package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.ClientGateway;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Opens a session, echoes queries, and tells of no changes or leaders. A test adds how commands are answered. */
interface QuietGateway extends ClientGateway {

    @Override
    default Mono<Long> openSession() {
        return Mono.just(1L);
    }

    @Override
    default Mono<Bytes> read(Bytes query, ReadMode mode) {
        return Mono.just(query);
    }

    @Override
    default Flux<Change<Bytes>> watch() {
        return Flux.never();
    }

    @Override
    default Flux<Change<Bytes>> watch(long fromIndex) {
        return Flux.never();
    }

    @Override
    default Flux<LeaderChange> leaders() {
        return Flux.never();
    }
}
