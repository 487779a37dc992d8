package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.RowShardKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How the rows of a service's tables are spread over shards. That of a {@link Definition} no longer changes. */
public final class TableSharding {

    private final List<Declared> declarations = new ArrayList<>();
    private final Map<String, RowShardKey> keys = new HashMap<>();
    private List<String> undeclared = List.of();

    /** The field is null if the whole key is the shard key, or if the table has none. */
    private record Declared(
            Table<?, ?> table, boolean hasKey, @Nullable String field) {}

    public void declareKey(Table<?, ?> table, @Nullable String field) {
        declarations.add(new Declared(table, true, field));
    }

    public void declareLocal(Table<?, ?> table) {
        declarations.add(new Declared(table, false, null));
    }

    /** A checked copy. Declarations are optional: a service without any has to keep running. */
    TableSharding build(Declarations declared, Sharding requests) {
        TableSharding built = new TableSharding();
        Set<String> names = new HashSet<>();
        for (Declared each : declarations) {
            String name = each.table().name();
            if (!names.add(name)) {
                throw new IllegalArgumentException(
                        "The table " + name + " has more than one shardKey() or shardLocal()");
            }
            try {
                if (each.hasKey()) {
                    built.keys.put(
                            name, checked(Objects.requireNonNull(declared.tables.get(name)), each.field(), requests));
                }
            } catch (IllegalArgumentException invalid) {
                throw new IllegalArgumentException(
                        "The shard key of the table " + name + ": " + invalid.getMessage(), invalid);
            }
        }
        built.undeclared = declared.tables.values().stream()
                .filter(table -> requests.count() > 1 && table.topic() != null && !names.contains(table.name()))
                .map(TableDefinition::name)
                .toList();
        if (!names.isEmpty() && !built.undeclared.isEmpty()) {
            throw new IllegalArgumentException("These tables need a shardKey() or shardLocal(): " + built.undeclared);
        }
        return built;
    }

    private static RowShardKey checked(TableDefinition table, @Nullable String field, Sharding requests) {
        RowShardKey key = new RowShardKey(table.keys(), field);
        if (!requests.hasKeyLike(key.type())) {
            throw new IllegalArgumentException("no command or query has a shard key of the type " + key.type());
        }
        for (TableDefinition.IndexDefinition index : table.indexes()) {
            if (index.isUnique() && !key.isIn(index.parts())) {
                throw new IllegalArgumentException(
                        "the index " + index.name()
                                + " cannot be unique across shards. Add the shard key to it, as a field that only the key has, or claim each value in a table that is sharded by that value");
            }
        }
        return key;
    }

    /** Null if each shard may have any row of the table. */
    public @Nullable RowShardKey keyOf(String table) {
        return keys.get(table);
    }

    boolean hasKeys() {
        return !keys.isEmpty();
    }

    /** What is not checked, with the remedy. */
    public List<String> warnings() {
        return undeclared.stream()
                .map(
                        name -> "The table " + name
                                + " declares no shard key, so a row that is written in another shard than its key's is lost to queries: declare it with shardKey() or shardLocal()")
                .toList();
    }
}
