package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.RowSource;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Names;
import io.github.reactiveraft.tables.internal.json.OrderingKey;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Checks and collects what a {@code ServiceBuilder} is told. */
public final class Declarations {

    private static final long DEFAULT_QUOTA = 256L << 20;
    private static final Duration FOR_EVER = Duration.ofDays(365_000);

    final String name;
    final Map<String, TableDefinition> tables = new TreeMap<>();
    final List<Index<?, ?>> indexes = new ArrayList<>();
    final Map<String, Handler<Transaction>> commands = new TreeMap<>();
    final Map<String, Handler<View>> queries = new TreeMap<>();
    final List<Consumer<Object>> validators = new ArrayList<>();
    final Map<String, RecordType> refusals = new TreeMap<>();
    final Map<Class<?>, Definition.EventType> events = new LinkedHashMap<>();
    final Map<String, Definition.Outbox> outboxes = new TreeMap<>();
    final Set<String> features = new TreeSet<>();
    final Map<String, Definition.Migration> migrations = new LinkedHashMap<>();
    final Set<String> required = new TreeSet<>();
    final Set<String> retired = new TreeSet<>();
    long quota = DEFAULT_QUOTA;
    Duration handlerTimeout = Duration.ofMinutes(1);
    Duration idleTimeout = Duration.ofSeconds(5);
    long keyRetentionMillis = Duration.ofDays(1).toMillis();
    boolean isHeld;
    Sharding sharding = new Sharding();

    private final List<Class<?>> validated = new ArrayList<>();

    public Declarations(String name) {
        this.name = Names.checked(name);
        OwnTables.ALL.forEach(table -> own(table, Schema.SERVICE));
    }

    private void own(Table<?, ?> table, String element) {
        tables.put(table.name(), TableDefinition.of(table, element, null));
    }

    public void source(RowSource<?, ?> source) {
        Table<?, ?> table = source instanceof Index<?, ?> index ? index.table() : (Table<?, ?>) source;
        String name = usersName(table.name());
        try {
            TableDefinition known = tables.computeIfAbsent(
                    name, absent -> TableDefinition.of(table, "table " + name, Changes.tableTopic(name)));
            if (!known.table().equals(table)) {
                throw new IllegalArgumentException("another table has that name: " + known.table());
            }
            if (source instanceof Index<?, ?> index) {
                tables.put(name, known.with(index));
                indexes.add(index);
            }
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("The table " + name + ": " + invalid.getMessage(), invalid);
        }
    }

    public void command(Class<?> type, Object source, Handler.Code<Transaction> code) {
        Signature signature = Signature.of(type);
        String name = usersName(signature.name());
        add(commands, new Handler<>(signature, "command " + name, source, code));
    }

    public void query(Class<?> type, Object source, Handler.Code<View> code) {
        Signature signature = Signature.of(type);
        usersName(signature.name());
        add(queries, new Handler<>(signature, Schema.SERVICE, source, code));
    }

    private <T> void add(Map<String, Handler<T>> handlers, Handler<T> handler) {
        if (commands.containsKey(handler.name()) || queries.containsKey(handler.name())) {
            throw new IllegalArgumentException("Two commands or queries have the name '" + handler.name() + "'");
        }
        handlers.put(handler.name(), handler);
    }

    public void validator(Class<?> type, Consumer<Object> check) {
        validated.add(type);
        validators.add(command -> {
            if (type.isInstance(command)) {
                check.accept(command);
            }
        });
    }

    public void refusal(Class<?> type) {
        for (Class<?> each : TypeMapper.records(type)) {
            RecordType record = TypeMapper.record(each);
            Names.putOnce(refusals, usersName(record.name()), record, "refusals");
        }
    }

    public Definition.EventType event(Class<?> type) {
        List<Class<?>> records = TypeMapper.records(type);
        records.forEach(TypeMapper::record);
        JsonType json = TypeMapper.of(type);
        Definition.EventType event = new Definition.EventType(json, Changes.eventTopic(json.name()));
        for (Class<?> record : records) {
            Definition.EventType known = events.putIfAbsent(record, event);
            if (known != null && !known.equals(event)) {
                throw new IllegalArgumentException(record.getSimpleName() + " is declared as an event twice, as "
                        + known.type().name() + " and as " + json.name() + ": use one of them everywhere");
            }
        }
        return event;
    }

    public void consumer(DurableConsumer<?> consumer) {
        String name = Names.checked(consumer.name());
        Definition.Outbox outbox = Definition.Outbox.of(
                name, event(consumer.eventType()), OrderingKey.of(consumer).isPresent());
        Names.putOnce(outboxes, name, outbox, "consumers");
        OrderingKey.warnWithoutChoice(consumer);
        own(outbox.table(), outbox.element());
    }

    public void feature(String name) {
        if (!features.add(Names.checked(name))) {
            throw new IllegalArgumentException("Two features or migrations have the name '" + name + "'");
        }
    }

    public void requireFeature(String name) {
        feature(name);
        required.add(name);
    }

    /** The targets include the table itself. There are none if the function may write any. */
    public <K, V> void migration(
            String name, Table<K, V> table, List<Table<?, ?>> targets, BiConsumer<Row<K, V>, Transaction> function) {
        source(table);
        targets.forEach(this::source);
        Set<String> written = targets.stream().map(Table::name).collect(Collectors.toUnmodifiableSet());
        @SuppressWarnings("unchecked") // It gets only rows of this table.
        BiConsumer<Row<?, ?>, Transaction> code = (row, tx) -> function.accept((Row<K, V>) row, tx);
        feature(name);
        migrations.put(name, new Definition.Migration(table, written, function, code));
    }

    public void retire(List<String> elements) {
        retired.addAll(elements);
    }

    public void quota(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("The quota must be positive, but is " + bytes);
        }
        quota = bytes;
    }

    public void handlerTimeout(Duration timeout) {
        handlerTimeout = positive(timeout, "timeout of handlers");
        idleTimeout = timeout;
    }

    public void keyRetention(Duration retention) {
        keyRetentionMillis =
                positive(retention, "retention of idempotency keys").compareTo(FOR_EVER) > 0
                        ? FOR_EVER.toMillis()
                        : retention.plusNanos(999_999).toMillis();
    }

    private static Duration positive(Duration duration, String what) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException("The " + what + " must be positive, but is " + duration);
        }
        return duration;
    }

    public void holdUpgrade(boolean isHeld) {
        this.isHeld = isHeld;
    }

    public Sharding sharding() {
        return sharding;
    }

    private static String usersName(String name) {
        if (name.startsWith(BuiltIn.PREFIX)) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a valid name: '" + BuiltIn.PREFIX + "' is reserved");
        }
        return Names.checked(name);
    }

    /** Later declarations do not change the result. */
    public Definition build() {
        for (Class<?> type : validated) {
            if (commands.values().stream()
                    .noneMatch(command ->
                            type.isAssignableFrom(command.signature().request().javaType()))) {
                throw new IllegalArgumentException("validate() is given " + type.getName()
                        + ", but no command is of that type. A query can check its fields in its constructor");
            }
        }
        Declarations copy = new Declarations(name);
        copy.tables.putAll(tables);
        copy.indexes.addAll(indexes);
        copy.commands.putAll(commands);
        copy.queries.putAll(queries);
        copy.validators.addAll(validators);
        copy.refusals.putAll(refusals);
        copy.events.putAll(events);
        copy.outboxes.putAll(outboxes);
        copy.features.addAll(features);
        copy.migrations.putAll(migrations);
        copy.required.addAll(required);
        copy.retired.addAll(retired);
        copy.quota = quota;
        copy.handlerTimeout = handlerTimeout;
        copy.idleTimeout = idleTimeout;
        copy.keyRetentionMillis = keyRetentionMillis;
        copy.isHeld = isHeld;
        copy.sharding = sharding.build(copy);
        return new Definition(copy, Definition.ALL_SHARDS, name);
    }
}
