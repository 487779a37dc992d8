package io.github.reactiveraft.rocksdb;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.tables.internal.store.StoredState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A state machine with its rows in a database. A handler can catch a failure of the database, which other members do
 * not have. So each call asks afterwards whether there was one.
 */
final class RocksDbMachine<C, Q, R> extends ForwardingStateMachine<C, Q, R> implements FileStateMachine<C, Q, R> {

    private final StoredState<Q, R> state;
    private final StoreMemory memory;
    private @Nullable Database database;

    RocksDbMachine(StateMachine<C, Q, R> machine, StoredState<Q, R> state, StoreMemory memory) {
        super(machine);
        this.state = state;
        this.memory = memory;
    }

    @Override
    public void open(Path directory) throws IOException {
        NativeLibrary.load();
        Database opened = Database.open(directory, memory, false);
        try {
            state.open(opened);
        } catch (RuntimeException | Error unusable) {
            opened.close();
            throw unusable;
        }
        database = opened;
    }

    private Database database() {
        return Objects.requireNonNull(database, "The store is not open");
    }

    @Override
    public R apply(C command, ApplyContext<R> context) {
        return database().ifSound(super.apply(command, context));
    }

    @Override
    public R query(Q query) {
        try (QueryView<Q, R> view = openView().orElseThrow()) {
            return view.query(query);
        }
    }

    @Override
    public Optional<QueryView<Q, R>> openView() {
        DatabaseReader rows = database().freeze();
        QueryView<Q, R> view = state.view(rows);
        return Optional.of(new QueryView<>() {
            @Override
            public R query(Q query) {
                return rows.ifSound(view.query(query));
            }

            @Override
            public void close() {
                rows.close();
            }
        });
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        state.save(database());
        database().checkpoint(directory);
    }

    @Override
    public Mono<Void> eraseRemoved() {
        state.forgetRemovedKeys(database());
        return database().eraseRemoved();
    }

    @Override
    public void verify(Path checkpoint, List<String> newFiles) throws IOException {
        CheckpointVerifier.verify(checkpoint, newFiles);
    }

    @Override
    public boolean takeWishForCheckpoint() {
        return state.takeWishForCheckpoint();
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return FileStateMachine.super.snapshot();
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return FileStateMachine.super.restore(chunks);
    }

    @Override
    public boolean isImmutable(String fileName) {
        return fileName.endsWith(".sst");
    }

    @Override
    public CheckpointCodec checkpointCodec() {
        return new RocksDbCodec(state, memory);
    }

    @Override
    public void close() {
        database().close();
        database = null;
    }

    @Override
    public Optional<LeaderExecution> leaderExecution() {
        return super.leaderExecution()
                .map(execution ->
                        new RocksDbExecution(execution, state, () -> database().freeze()));
    }
}
