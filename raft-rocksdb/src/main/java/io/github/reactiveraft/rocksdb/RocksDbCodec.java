package io.github.reactiveraft.rocksdb;

import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.tables.internal.store.StoredState;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Converts between a database and the snapshot of the same state machine on the heap. */
record RocksDbCodec(StoredState<?, ?> state, StoreMemory memory) implements CheckpointCodec {

    @Override
    public Flux<ByteBuffer> toStream(Path directory) {
        return Flux.using(
                () -> {
                    NativeLibrary.load();
                    return Database.read(directory);
                },
                state::toStream,
                Database::close);
    }

    /** The state machine is closed meanwhile, so this has its memory. */
    @Override
    public Mono<Void> toFiles(Flux<ByteBuffer> chunks, Path directory) {
        return Mono.using(
                () -> {
                    NativeLibrary.load();
                    return Database.open(directory, memory, false);
                },
                empty -> state.toStore(chunks, empty).then(Mono.fromRunnable(empty::flush)),
                Database::close);
    }
}
