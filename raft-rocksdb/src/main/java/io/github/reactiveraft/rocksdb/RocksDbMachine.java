package io.github.reactiveraft.rocksdb;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.tables.internal.store.StoredState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A state machine with its rows in a database. A handler can catch a failure of the database, which other members do
 * not have. So each call asks afterwards whether there was one.
 */
final class RocksDbMachine<C, Q, R> implements FileStateMachine<C, Q, R> {

    private final StateMachine<C, Q, R> machine;
    private final StoredState<Q, R> state;
    private final long memoryBytes;
    private @Nullable Database database;

    RocksDbMachine(StateMachine<C, Q, R> machine, StoredState<Q, R> state, long memoryBytes) {
        this.machine = machine;
        this.state = state;
        this.memoryBytes = memoryBytes;
    }

    @Override
    public void open(Path directory) throws IOException {
        NativeLibrary.load();
        Database opened = Database.open(directory, memoryBytes, false);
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
        return database().ifSound(machine.apply(command, context));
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
    public boolean isImmutable(String fileName) {
        return fileName.endsWith(".sst");
    }

    @Override
    public CheckpointCodec checkpointCodec() {
        return new RocksDbCodec(state, memoryBytes);
    }

    @Override
    public void close() {
        database().close();
        database = null;
    }

    @Override
    public Codec<C> commandCodec() {
        return machine.commandCodec();
    }

    @Override
    public Codec<Q> queryCodec() {
        return machine.queryCodec();
    }

    @Override
    public Codec<R> resultCodec() {
        return machine.resultCodec();
    }

    @Override
    public String topicOf(R change) {
        return machine.topicOf(change);
    }

    @Override
    public long digest() {
        return machine.digest();
    }

    @Override
    public int commandVersion() {
        return machine.commandVersion();
    }

    @Override
    public int commandVersionAt(int featureLevel) {
        return machine.commandVersionAt(featureLevel);
    }

    @Override
    public int commandVersionOf(C command) {
        return machine.commandVersionOf(command);
    }

    @Override
    public Optional<Wakeup<C>> nextWakeup() {
        return machine.nextWakeup();
    }

    @Override
    public Optional<C> upgradeCommand() {
        return machine.upgradeCommand();
    }

    @Override
    public Optional<LeaderExecution> leaderExecution() {
        return machine.leaderExecution()
                .map(execution ->
                        new RocksDbExecution(execution, state, () -> database().freeze()));
    }

    @Override
    public void validate(C command) {
        machine.validate(command);
    }
}
