package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import io.github.reactiveraft.tables.internal.json.Elements;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What one release of a service declares. It is immutable. */
public final class Definition {

    /** In place of a shard's number, for a group that takes all keys. */
    static final int ALL_SHARDS = -1;

    private final Declarations declared;
    private final int shard;
    private final String logName;
    private final Map<Index<?, ?>, Integer> indexPositions = new HashMap<>();
    private final SortedMap<String, String> all;
    private final SortedMap<String, String> wanted;

    // Those that are declared, with what the schema demands of them beyond that.
    private final Map<String, TableDefinition> tables;
    private final Map<String, Outbox> outboxes;

    /** A declared type of event. */
    public record EventType(JsonType type, String topic) {

        public String element() {
            return "event " + type.name();
        }
    }

    /** The events that wait for a durable consumer, in a table by their numbers. It may have an ordering key. */
    public record Outbox(EventType event, Table<Long, BuiltIn.Waiting> table, String element, boolean hasKey) {

        static Outbox of(String consumer, EventType event, boolean hasKey) {
            return new Outbox(
                    event,
                    Table.of(tableName(consumer), Long.class, BuiltIn.Waiting.class),
                    "consumer " + consumer,
                    hasKey);
        }

        public static String tableName(String consumer) {
            return "raft-outbox-" + consumer;
        }
    }

    /**
     * A migration.
     *
     * @param tables the names of those that it may write, with its own; empty if it may write any
     * @param source the user's function, for the test kit
     */
    public record Migration(
            Table<?, ?> table, Set<String> tables, Object source, BiConsumer<Row<?, ?>, Transaction> code) {}

    /** @param declared must not change any more */
    Definition(Declarations declared, int shard, String logName) {
        this.shard = shard;
        this.logName = logName;
        this.declared = declared;
        this.tables = declared.tables;
        this.outboxes = declared.outboxes;
        findIndexes();
        all = describe(Set.of());
        declared.retired.forEach(this::requireRetirable);
        wanted = describe(declared.retired);
    }

    private Definition(Definition release, Map<String, TableDefinition> tables, Map<String, Outbox> outboxes) {
        this.shard = release.shard;
        this.logName = release.logName;
        this.declared = release.declared;
        this.all = release.all;
        this.wanted = release.wanted;
        this.tables = tables;
        this.outboxes = outboxes;
        findIndexes();
    }

    private void findIndexes() {
        declared.indexes.forEach(
                index -> indexPositions.put(index, table(index.table()).positionOf(index)));
    }

    /**
     * This release with the unique indexes and the consumers of later ones, which its handlers must serve too. An index
     * counts only once it is in force, because all members of the former release would build it at the same moment. For
     * the same reason, one that is suspended stays as a plain index until the next start.
     */
    Definition honouring(Schema schema) {
        Map<String, TableDefinition> moreTables = new TreeMap<>(declared.tables);
        Map<String, Outbox> moreOutboxes = new TreeMap<>(declared.outboxes);
        schema.stored().forEach((element, description) -> {
            String name = element.substring(element.indexOf(' ') + 1);
            if (all.containsKey(element)) {
                return;
            } else if (element.startsWith("unique ") && (schema.has(element) || hasIndex(name))) {
                moreTables.computeIfPresent(
                        name.substring(0, name.indexOf('(')),
                        (any, table) -> table.withIndex(name, schema.has(element), schema.stored()));
            } else if (element.startsWith("consumer ")) {
                events().values().stream()
                        .filter(event -> event.type().name().equals(description))
                        .forEach(event -> moreOutboxes.put(name, Outbox.of(name, event, false)));
            }
        });
        moreOutboxes
                .values()
                .forEach(outbox -> moreTables.computeIfAbsent(
                        outbox.table().name(), absent -> TableDefinition.of(outbox.table(), outbox.element(), null)));
        return new Definition(this, moreTables, moreOutboxes);
    }

    private boolean hasIndex(String name) {
        return tables().stream()
                .flatMap(table -> table.indexes().stream())
                .anyMatch(index -> index.name().equals(name));
    }

    /** Whether an element is declared by itself, such as {@code table seats}, and not as a type or a part of one. */
    static boolean isDeclared(String element) {
        return element.contains(" ") && Elements.owner(element).isEmpty();
    }

    /** For a handler that uses something which the service does not declare. */
    public static IllegalArgumentException undeclared(String what, String method) {
        return new IllegalArgumentException(
                "The " + what + " is not declared: pass it to " + method + " when the service is built");
    }

    private void requireRetirable(String element) {
        boolean isField = Elements.isField(element, all.getOrDefault(element, ""));
        if (!all.containsKey(element) || !(isField || isDeclared(element))) {
            throw new IllegalArgumentException("'" + element
                    + "' cannot be retired. Name a field, as in 'Seat.note', or one of "
                    + all.keySet().stream().filter(Definition::isDeclared).toList());
        }
        if (element.startsWith("feature ")) {
            throw new IllegalArgumentException("A feature or migration is not retired: replace it by requireFeature()");
        }
        tables().stream()
                .flatMap(table -> table.indexes().stream())
                .filter(index -> index.parts().has(element))
                .forEach(index -> {
                    throw new IllegalArgumentException(
                            element + " cannot be retired while it is in the index " + index.name());
                });
        if (isField && !all.containsKey(element + Elements.DEFAULT)) {
            throw new IllegalArgumentException(
                    element + " is retired, so new rows will not have it: make it an Optional, or give it a @Default");
        }
    }

    /** The schema without some elements, and without what only these need. */
    SortedMap<String, String> describe(Set<String> retired) {
        Elements elements = new Elements(retired);
        elements.add(Schema.SERVICE, declared.name);
        if (sharding().count() > 1) {
            elements.add(
                    Schema.SHARD,
                    (shard == ALL_SHARDS ? "all" : String.valueOf(shard)) + " of "
                            + sharding().count());
        }
        for (TableDefinition table : declared.tables.values()) {
            if (table.topic() != null
                    && add(
                            elements,
                            table.element(),
                            table.keys() + " -> " + table.values().name(),
                            table.keys().json())) {
                table.values().describe(elements);
                table.indexes().stream()
                        .filter(TableDefinition.IndexDefinition::isUnique)
                        .forEach(index -> elements.add(index.element(), "index"));
            }
        }
        for (Handler<Transaction> command : declared.commands.values()) {
            JsonType result = command.signature().result();
            if (add(
                            elements,
                            command.element(),
                            (result == null ? "Void" : result.name())
                                    + sharding().describeKey(command),
                            command.signature().request())
                    && result != null) {
                result.describe(elements);
            }
        }
        declared.refusals.forEach((name, type) -> add(elements, "refusal " + name, "refusal", type));
        declared.events.values().forEach(event -> add(elements, event.element(), "event", event.type()));
        declared.outboxes.values().stream()
                .filter(outbox -> !retired.contains(outbox.event().element()))
                .forEach(outbox ->
                        elements.add(outbox.element(), outbox.event().type().name()));
        declared.features.forEach(name -> elements.add("feature " + name, "feature"));
        return elements.toMap();
    }

    private static boolean add(Elements elements, String name, String description, JsonType type) {
        boolean isAdded = elements.add(name, description);
        if (isAdded) {
            type.describe(elements);
        }
        return isAdded;
    }

    public String name() {
        return declared.name;
    }

    public Sharding sharding() {
        return declared.sharding;
    }

    /** The name, and on a host that of the group too. */
    public String logName() {
        return logName;
    }

    /** This release in one group of a host. */
    public Definition inGroup(GroupId group) {
        return new Definition(
                declared, sharding().count() == 1 ? ALL_SHARDS : group.shard(), name() + " group=" + group.name());
    }

    /** For the handler of a command or query. A group with all keys, as in a test, checks as the key's shard would. */
    public ShardScope scopeOf(Object request) {
        return sharding().count() == 1 || !sharding().tables().hasKeys()
                ? ShardScope.ANY
                : new ShardScope(sharding(), sharding().shardOf(request).orElse(ALL_SHARDS), true);
    }

    /** For work on any rows of this shard, as that of a migration or an import. */
    public ShardScope scopeOfShard() {
        return new ShardScope(sharding(), shard, false);
    }

    /** Throws {@link InvalidValueException} if the key of a command or query belongs to another shard. */
    public void requireOwnShard(Object request) {
        int owner = shard == ALL_SHARDS ? shard : sharding().shardOf(request).orElse(shard);
        if (owner != shard) {
            throw new InvalidValueException("The key of this "
                    + request.getClass().getSimpleName() + " belongs to shard " + owner + ", but this is shard " + shard
                    + " of " + sharding().count());
        }
    }

    /** Every element that this release can work with. */
    public SortedMap<String, String> all() {
        return all;
    }

    /** The elements that it does not retire. */
    public SortedMap<String, String> wanted() {
        return wanted;
    }

    Set<String> retired() {
        return declared.retired;
    }

    /** The features that the data must have already. */
    Set<String> required() {
        return declared.required;
    }

    long quota() {
        return declared.quota;
    }

    public Duration handlerTimeout() {
        return declared.handlerTimeout;
    }

    /** For how long a handler may run without touching a row. */
    public Duration idleTimeout() {
        return declared.idleTimeout;
    }

    public long keyRetentionMillis() {
        return declared.keyRetentionMillis;
    }

    public boolean isHeld() {
        return declared.isHeld;
    }

    /** In the order of their names, with the framework's own. */
    public Collection<TableDefinition> tables() {
        return tables.values();
    }

    public @Nullable TableDefinition table(String name) {
        return tables.get(name);
    }

    public TableDefinition table(Table<?, ?> table) {
        TableDefinition found = table(table.name());
        if (found == null || !found.table().equals(table)) {
            throw undeclared("table " + table, "table()");
        }
        return found;
    }

    /** The place of an index among those of its table. */
    public int positionOf(Index<?, ?> index) {
        Integer position = indexPositions.get(index);
        if (position == null) {
            throw undeclared("index " + index, "table()");
        }
        return position;
    }

    public Map<String, Handler<Transaction>> commands() {
        return declared.commands;
    }

    public Map<String, Handler<View>> queries() {
        return declared.queries;
    }

    /** Each check passes over commands that are not its own. */
    public List<Consumer<Object>> validators() {
        return declared.validators;
    }

    public @Nullable RecordType refusal(String name) {
        return declared.refusals.get(name);
    }

    /** By each record that can be emitted. */
    public Map<Class<?>, EventType> events() {
        return declared.events;
    }

    /** By the name of the consumer. */
    public Map<String, Outbox> outboxes() {
        return outboxes;
    }

    /** In the order of their declarations. */
    public Map<String, Migration> migrations() {
        return declared.migrations;
    }
}
