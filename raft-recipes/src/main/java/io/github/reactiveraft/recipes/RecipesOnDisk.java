package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.tables.internal.store.DiskTable;
import io.github.reactiveraft.tables.internal.store.KeyValueStore;
import io.github.reactiveraft.tables.internal.store.KeyValues;
import io.github.reactiveraft.tables.internal.store.StoreHeader;
import io.github.reactiveraft.tables.internal.store.StoredState;
import java.nio.ByteBuffer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps the tables of the recipes in a store. */
record RecipesOnDisk(RecipeMachine machine) implements StoredState<RecipeMessage, RecipeMessage> {

    private static final StoreHeader HEADER = new StoreHeader("recipes 1");

    @Override
    public void open(KeyValueStore store) {
        machine.become(read(store));
    }

    private static RecipeState read(KeyValues saved) {
        return in(
                saved,
                HEADER.read(saved)
                        .map(header -> Schema.CODEC.read(ByteBuffer.wrap(header), RecipeState.Position.class))
                        .orElse(new RecipeState.Position(0, 0, 0)));
    }

    private static RecipeState in(KeyValues store, RecipeState.Position position) {
        return new RecipeState(position, (number, type) -> new DiskRows(store, number));
    }

    @Override
    public void save(KeyValueStore store) {
        save(machine.state(), store);
    }

    @Override
    public void forgetRemovedKeys(KeyValueStore store) {
        machine.state().tables().forEach(table -> ((DiskRows) table).forgetRemovedKeys());
        DiskTable.removeSavedRanges(store);
    }

    private static void save(RecipeState state, KeyValueStore store) {
        HEADER.write(store, Schema.CODEC.encode(state.position()));
        state.tables().forEach(table -> ((DiskRows) table).save(store));
    }

    @Override
    public QueryView<RecipeMessage, RecipeMessage> view(KeyValues rows) {
        RecipeState state = machine.state();
        RecipeState copy =
                new RecipeState(state.position(), (number, type) -> new DiskRows((DiskRows) state.tableOf(type), rows));
        return query -> ((MessageTypes.Query<?>) query).answer(copy);
    }

    @Override
    public Flux<ByteBuffer> toStream(KeyValues saved) {
        return new StoreWriter(read(saved)).chunks();
    }

    @Override
    public Mono<Void> toStore(Flux<ByteBuffer> chunks, KeyValueStore empty) {
        return chunks.reduceWith(() -> new StoreReader(position -> in(empty, position)), StoreReader::read)
                .doOnNext(reader -> save(reader.finish(), empty))
                .then();
    }
}
