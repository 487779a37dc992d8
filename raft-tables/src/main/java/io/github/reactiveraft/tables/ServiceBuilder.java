package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.schema.Declarations;
import io.github.reactiveraft.tables.internal.schema.Definition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the parts of a {@link Service}. Each method throws {@link IllegalArgumentException} for an unsupported type,
 * naming the field, and for a name that is invalid or taken.
 *
 * <p>The handler of a command runs on the leader, and the log holds what it has written. So it may use a clock, random
 * numbers and configuration, and any release may change it. It must keep all state in tables and have no side effects,
 * because it may run more than once for a command, although only one run takes effect. Commands run one at a time, so a
 * handler should not wait for anything. The handler of a query should not wait either.
 */
public final class ServiceBuilder {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceBuilder.class);

    private final Declarations declarations;

    ServiceBuilder(String name) {
        declarations = new Declarations(name);
    }

    /** Declares tables and indexes. An index also declares its table. */
    public ServiceBuilder table(RowSource<?, ?>... tablesAndIndexes) {
        List.of(tablesAndIndexes).forEach(declarations::source);
        return this;
    }

    /** Declares a command. The handler runs as a transaction, and what it returns is the result. */
    public <C extends Record & Command<R>, R> ServiceBuilder command(
            Class<C> type, BiFunction<C, Transaction, R> handler) {
        declarations.command(type, handler, (command, tx) -> handler.apply(type.cast(command), tx));
        return this;
    }

    /** Declares a command without a result. */
    public <C extends Record & Command<Void>> ServiceBuilder voidCommand(
            Class<C> type, BiConsumer<C, Transaction> handler) {
        declarations.command(type, handler, (command, tx) -> {
            handler.accept(type.cast(command), tx);
            return null;
        });
        return this;
    }

    /** Declares a query. */
    public <Q extends Record & Query<R>, R> ServiceBuilder query(Class<Q> type, BiFunction<Q, View, R> handler) {
        declarations.query(type, handler, (query, view) -> handler.apply(type.cast(query), view));
        return this;
    }

    /**
     * Checks commands on the leader, before they are logged. If the check throws, the caller gets
     * {@link RaftException.Rejected} with the exception's message. It runs on any thread and must not block. Commands
     * of timers are not checked.
     *
     * @param type a command, or an interface that some commands implement
     */
    public <C> ServiceBuilder validate(Class<C> type, Consumer<C> check) {
        declarations.validator(type, command -> check.accept(type.cast(command)));
        return this;
    }

    /**
     * Spreads the service over 1 to 1,024 groups on hosts; see {@code docs/develop/shards.md}. The number can never be
     * changed. {@link #build} then requires a {@link #shardKey} for each command, and either a shard key or a
     * {@link #merge} for each query that does not return a {@link Page}.
     */
    public ServiceBuilder shards(int count) {
        declarations.sharding().declareCount(count);
        return this;
    }

    /**
     * Names the field whose value selects the shard. A command's shard key is part of the schema, so a release that
     * changes it refuses to start. The field is checked by {@link #build}.
     *
     * @param type a command or a query, or an interface that some of them implement
     * @param field the stored name of a required field whose type can be a table's key, or a path like
     *     {@code seat.show}
     */
    public ServiceBuilder shardKey(Class<?> type, String field) {
        declarations.sharding().declareKey(type, field);
        return this;
    }

    /**
     * Declares that a table's whole key selects the shard of its row. A handler then fails if it uses a row of another
     * shard, and {@link #build} refuses a unique index that could have duplicates in different shards. If one table has
     * a shard key, each needs one or {@link #shardLocal}. Any release may add these declarations; they move no rows.
     */
    public ServiceBuilder shardKey(Table<?, ?> table) {
        declarations.sharding().tables().declareKey(table, null);
        return table(table);
    }

    /**
     * Declares that one field of a table's key, which must be a record, selects the shard of each row. The rules of
     * {@link #shardKey(Table)} apply.
     */
    public ServiceBuilder shardKey(Table<?, ?> table, String field) {
        declarations.sharding().tables().declareKey(table, Objects.requireNonNull(field, "field"));
        return table(table);
    }

    /**
     * Declares that each shard has a table of its own with this name, such as for its totals. Its keys and unique
     * indexes are unique only within the shard, and any shard may use any key.
     */
    public ServiceBuilder shardLocal(Table<?, ?> table) {
        declarations.sharding().tables().declareLocal(table);
        return table(table);
    }

    /**
     * Declares how to combine the answers of all shards to a query, so that a {@link Service#client} can send it to all
     * of them. If one of them fails, the read fails.
     *
     * @param merge receives the query and the non-null answers, ordered by shard. It runs in the client and must not
     *     block. If it throws, the read fails with that exception
     */
    public <Q extends Record & Query<R>, R> ServiceBuilder merge(Class<Q> type, BiFunction<Q, List<R>, R> merge) {
        declarations.sharding().declareMerge(type, merge);
        return this;
    }

    /** Declares the reasons of {@link Refusal}s: records, or sealed interfaces of records. */
    public ServiceBuilder refusal(Class<?>... types) {
        List.of(types).forEach(declarations::refusal);
        return this;
    }

    /**
     * Declares the types of events that handlers may pass to {@link Transaction#emit}: records, or sealed interfaces of
     * records.
     */
    public ServiceBuilder event(Class<?>... types) {
        List.of(types).forEach(declarations::event);
        return this;
    }

    /** Declares a durable consumer and its type of event. From then on, the cluster keeps these events for it. */
    public ServiceBuilder consumer(DurableConsumer<?> consumer) {
        declarations.consumer(consumer);
        return this;
    }

    /**
     * Declares a feature flag: {@link View#isEnabled} becomes true once all members run a release that declares it.
     * During a rolling upgrade, old and new handlers can alternate as the leader changes. You need a flag for a changed
     * handler only if that is not acceptable.
     */
    public ServiceBuilder feature(String name) {
        declarations.feature(name);
        return this;
    }

    /**
     * Declares a data migration, which calls a function for each row of a table, to change the row or to move it to
     * another table. It runs once all members declare it, and then enables the {@link #feature} of the same name. All
     * clients wait until all rows are done, so prefer {@link #migration(String, Table, List, BiConsumer)}. A row for
     * which the function throws stays as it is, and is listed by the command {@code raft failed}. In the table that it
     * reads, the function may write only the row that it was called for.
     */
    public <K, V> ServiceBuilder migration(
            String name, Table<K, V> table, BiConsumer<Row<K, V>, Transaction> function) {
        declarations.migration(name, table, List.of(), function);
        return this;
    }

    /**
     * Declares a data migration that delays only the commands and queries which use its tables or check its feature. In
     * all other respects it works like {@link #migration(String, Table, BiConsumer)}.
     *
     * @param targets the other tables that the function writes. If it writes to any further table, the migration of
     *     that row fails
     */
    public <K, V> ServiceBuilder migration(
            String name,
            Table<K, V> table,
            List<? extends Table<?, ?>> targets,
            BiConsumer<Row<K, V>, Transaction> function) {
        List<Table<?, ?>> written = new ArrayList<>(targets);
        written.add(table);
        declarations.migration(name, table, written, function);
        return this;
    }

    /**
     * Declares that a {@link #feature} or a {@link #migration} must already be enabled. Use it in place of that
     * declaration when you delete the code for the old behaviour. The release then refuses to start on data, or to
     * replay a log, from before the feature was enabled.
     */
    public ServiceBuilder requireFeature(String name) {
        declarations.requireFeature(name);
        return this;
    }

    /**
     * Takes elements out of the schema once all members run this release, so that the next release can delete their
     * code. A table stays until it is empty. <b>The events that wait for a retired consumer are deleted.</b>
     *
     * @param elements names from {@link Service#schema}, such as {@code command Hold} or {@code Seat.note}
     */
    public ServiceBuilder retire(String... elements) {
        declarations.retire(List.of(elements));
        return this;
    }

    /**
     * Limits the size of all rows, timers, undelivered events and idempotency keys; 256 MiB by default. Each counts as
     * its key, its JSON and 120 bytes, except that from feature level 3 on, an idempotency key of any length counts as
     * about 145 bytes plus its result. A command that would grow the state beyond it is refused with
     * {@link Refusal.QuotaExceeded}. Commands that remove rows, and commands that durable consumers submit, may use a
     * reserve beyond it. A changed quota applies once all members run with it.
     */
    public ServiceBuilder quota(long bytes) {
        declarations.quota(bytes);
        return this;
    }

    /**
     * Sets how long the handler of a command, a query, a timer or a migrated row may run. By default, it may run for a
     * minute, but only for 5 s without reading or writing a row; the given timeout replaces both limits. A handler that
     * exceeds it fails with a {@link HandlerException}, its thread is interrupted, and the requests that were waiting
     * for it proceed.
     */
    public ServiceBuilder handlerTimeout(Duration timeout) {
        declarations.handlerTimeout(timeout);
        return this;
    }

    /**
     * Sets how long an {@link ServiceClient#submit(Command, String) idempotency key} is kept; 24 hours by default. A
     * change also applies to existing keys, unless they were stored before the cluster reached feature level 3.
     */
    public ServiceBuilder idempotencyKeyRetention(Duration retention) {
        declarations.keyRetention(retention);
        return this;
    }

    /**
     * Sets whether an idempotency key holds across {@link #shards}; by default, each shard has keys of its own. If it
     * does, a {@link Service#client} first has the key's own shard record where each command with a key goes. A
     * repetition that would go to another shard is then refused with {@link Refusal.KeyReused}. That costs a second
     * write for each such command, and it needs both shards. The keys that are already stored stay valid.
     */
    public ServiceBuilder idempotencyKeysAcrossShards(boolean hold) {
        declarations.sharding().declareKeysAcrossShards(hold);
        return this;
    }

    /**
     * Sets whether this member delays the switch to a new schema. While any member does, the cluster keeps its current
     * schema: it refuses newly declared types of commands, enables no features, and neither migrates nor retires
     * anything. An existing cluster that still logs commands instead of their writes goes on doing so, but a new
     * cluster logs writes.
     */
    public ServiceBuilder holdUpgrade(boolean isHeld) {
        declarations.holdUpgrade(isHeld);
        return this;
    }

    /** Checks the declarations and creates the service. Later calls to this builder do not change that service. */
    public Service build() {
        Definition built = declarations.build();
        built.sharding().tables().warnings().forEach(warning -> LOG.warn("service={} {}", built.name(), warning));
        return new Service(built);
    }
}
