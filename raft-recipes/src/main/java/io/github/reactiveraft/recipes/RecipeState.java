package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.MessageTypes.Event;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The whole replicated state: tables of rows, and the log's position and time. Commands and queries work on it. */
final class RecipeState {

    /** For each table and command, so that many keys that expire together do not stall the node. */
    private static final int MOST_EXPIRIES = 1_000;

    private static final List<Map.Entry<Integer, Class<? extends Record>>> ROWS = Schema.TYPES.stream()
            .filter(type -> Row.class.isAssignableFrom(type.getValue()))
            .toList();

    /** In the order of the schema's numbers, which is the same on all replicas. */
    private final Map<Class<?>, Table<Row>> tables = new LinkedHashMap<>();

    private final List<DiskRows> onDisk = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private Position position;

    /** As of the present command. It is no part of the state, so queries must not use it. */
    private @Nullable ClusterId clusterId;

    /** The command version in force at the present command. Queries must not use it either. */
    private int version = 1;

    /** Of the latest command. It is the first record of a snapshot. */
    record Position(long index, long term, long time) {}

    /** Says that all members hash their rows. It is a row, because a snapshot does not tell the command version. */
    record Hashed() implements Row {

        @Override
        public RowKey key() {
            return RowKey.of("");
        }

        /** It takes nothing of the quota. */
        @Override
        public int valueBytes() {
            return -Table.ROW_BYTES;
        }
    }

    /** An empty state on the heap. */
    RecipeState(Position position) {
        this(position, (number, type) -> new HeapRows<>());
    }

    /** @param table gets the number and the type of a row */
    RecipeState(Position position, BiFunction<Integer, Class<?>, Table<Row>> table) {
        this.position = position;
        ROWS.forEach(row -> tables.put(row.getValue(), table.apply(row.getKey(), row.getValue())));
        tables.values().stream()
                .filter(DiskRows.class::isInstance)
                .map(DiskRows.class::cast)
                .forEach(onDisk::add);
    }

    /** Writes the changes if the tables are on disk. Their collections must not be read after it. */
    void commit() {
        onDisk.forEach(DiskRows::commit);
    }

    /** Ends a command that has changed nothing; its caller gets the same. */
    static RaftException.Rejected refusal(String reason) {
        return new RaftException.Rejected(reason, null);
    }

    @SuppressWarnings("unchecked") // put() keeps each row in the table of its own class.
    <R extends Row> Table<R> table(Class<R> type) {
        return (Table<R>) tableOf(type);
    }

    Table<Row> tableOf(Class<?> type) {
        return Objects.requireNonNull(tables.get(type), "A row is missing in the schema");
    }

    void put(Row row) {
        tableOf(row.getClass()).put(row);
    }

    void remove(Row row) {
        tableOf(row.getClass()).remove(row.key());
    }

    void emit(Event event) {
        events.add(event);
    }

    /** Takes back events that the present command has emitted. */
    void withdraw(Predicate<Event> which) {
        events.removeIf(which);
    }

    long index() {
        return position.index();
    }

    /** The log's time, in milliseconds since the epoch. */
    long now() {
        return position.time();
    }

    Position position() {
        return position;
    }

    int version() {
        return version;
    }

    /** What all rows count as. */
    long byteCount() {
        long sum = 0;
        for (Table<Row> table : tables.values()) {
            sum += table.byteCount();
        }
        return sum;
    }

    Optional<ClusterId> clusterId() {
        return Optional.ofNullable(clusterId);
    }

    void moveTo(Position next, @Nullable ClusterId cluster, int commandVersion) {
        version = commandVersion;
        position = next;
        clusterId = cluster;
        if (version >= 3 && !isHashed()) {
            put(new Hashed());
        }
    }

    void expire() {
        tables.values().forEach(table -> table.expire(this, MOST_EXPIRIES));
    }

    long nextExpiry() {
        long next = Row.NEVER;
        for (Table<Row> table : tables.values()) {
            next = Math.min(next, table.nextExpiry());
        }
        return next;
    }

    void drainEvents(Consumer<Event> consumer) {
        events.forEach(consumer);
        events.clear();
    }

    /** In the order of a snapshot. */
    Collection<Table<Row>> tables() {
        return tables.values();
    }

    private boolean isHashed() {
        return !table(Hashed.class).all().isEmpty();
    }

    /** Empty tables add nothing, so a later release may have more of them. Before version 3, it covers no contents. */
    long digest() {
        long digest = 31 * byteCount() + nextExpiry();
        return isHashed()
                ? digest + tables.values().stream().mapToLong(Table::digest).sum()
                : digest;
    }
}
