package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** States taken out of state machines and put into others, without a node. */
final class SnapshotCopier {

    private SnapshotCopier() {}

    /**
     * The state as its snapshot has it. Empty if the machine has none, or not at once: that is told, if it is a
     * mistake, when a node takes one.
     */
    static Optional<Bytes> of(StateMachine<?, ?, ?> machine) {
        return now(Mono.defer(() -> Chunks.join(Flux.from(machine.snapshot()))).map(Bytes::copyOf));
    }

    /** A machine with a state from a snapshot; empty if it does not take it, or not at once. */
    static <M extends StateMachine<?, ?, ?>> Optional<M> restored(M machine, Bytes state) {
        Flux<ByteBuffer> chunks = state.length() == 0 ? Flux.empty() : Flux.just(state.buffer());
        return now(Mono.defer(() -> machine.restore(chunks)).thenReturn(machine));
    }

    private static <T> Optional<T> now(Mono<T> work) {
        List<T> value = new ArrayList<>();
        Disposable going = work.subscribe(value::add, failure -> {});
        going.dispose();
        return value.stream().findFirst();
    }
}
