package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.DiskTable;
import io.github.reactiveraft.tables.internal.store.KeyValueStore;
import io.github.reactiveraft.tables.internal.store.KeyValues;
import io.github.reactiveraft.tables.internal.store.StoreHeader;
import io.github.reactiveraft.tables.internal.store.StoredState;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps the tables of a service in a store. */
record ServiceOnDisk(ServiceMachine machine, Definition definition, AtomicBoolean hasRewritten)
        implements StoredState<ServiceMessage, ServiceMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceOnDisk.class);
    private static final StoreHeader HEADER = new StoreHeader("service 1");
    private static final long PROGRESS_ROWS = 1_000_000;

    @Override
    public void open(KeyValueStore store) {
        machine.become(new ServiceState(definition, header(store), place(store)));
    }

    private static StateHeader header(KeyValues saved) {
        return HEADER.read(saved).map(StateHeader::decode).orElse(StateHeader.NEW);
    }

    private TablePlace place(KeyValueStore store) {
        return (name, table, present) ->
                indexed(name, table, present == null ? DiskTable.open(store, name) : (DiskTable) present);
    }

    /** The store may come from a release with other indexes. */
    private DiskTable indexed(String name, @Nullable TableDefinition table, DiskTable saved) {
        if (saved.size() > 0 && !saved.indexes().equals(TablePlace.indexesOf(table))) {
            hasRewritten.set(true);
        }
        AtomicLong count = new AtomicLong();
        return saved.indexed(TablePlace.indexesOf(table), row -> {
            if (count.getAndIncrement() % PROGRESS_ROWS == 0) {
                LOG.info(
                        "service={} builds the indexes of the table {}: row {} of {}",
                        definition.logName(),
                        name,
                        count,
                        saved.size());
            }
            return TablePlace.row(table, row.key(), row.value(), row.expiresAt());
        });
    }

    @Override
    public boolean takeWishForCheckpoint() {
        return hasRewritten.getAndSet(false);
    }

    @Override
    public void save(KeyValueStore store) {
        save(machine.capture(), store);
    }

    @Override
    public void forgetRemovedKeys(KeyValueStore store) {
        machine.state().tables().values().forEach(table -> ((DiskTable) table).forgetRemovedKeys());
        DiskTable.removeSavedRanges(store);
    }

    private static void save(ServiceState state, KeyValueStore store) {
        HEADER.write(store, state.header().encode());
        state.tables().values().forEach(table -> ((DiskTable) table).save(store));
    }

    @Override
    public QueryView<ServiceMessage, ServiceMessage> view(KeyValues rows) {
        ServiceState copy = new ServiceState(machine.state(), table -> ((DiskTable) table).on(rows));
        return query -> machine.answer(copy, query);
    }

    @Override
    public LeaderExecution.Batch begin(KeyValues rows) {
        return machine.execution().begin(table -> ((DiskTable) table).on(rows));
    }

    @Override
    public Flux<ByteBuffer> toStream(KeyValues saved) {
        return SnapshotWriter.chunks(
                new ServiceState(definition, header(saved), (name, table, present) -> DiskTable.open(saved, name)));
    }

    @Override
    public Mono<Void> toStore(Flux<ByteBuffer> chunks, KeyValueStore empty) {
        return chunks.reduceWith(() -> new SnapshotReader(definition, place(empty)), SnapshotReader::read)
                .doOnNext(reader -> save(reader.finish(), empty))
                .then();
    }
}
