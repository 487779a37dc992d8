package io.github.reactiveraft.tables.internal.json;

import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The part of a table's key that selects the shard of a row: the whole key, or one of its fields. */
public final class RowShardKey {

    private final KeyType keys;
    private final @Nullable RecordField field;
    private final KeyType type;

    /** The names of the parts that it consists of. */
    private final List<String> names;

    /** Throws {@link IllegalArgumentException} unless the name is that of a field of the key, or null for all of it. */
    public RowShardKey(KeyType keys, @Nullable String name) {
        this.keys = keys;
        this.field = name == null ? null : ShardKey.field(keys.json(), name);
        this.type = field == null ? keys : new KeyType(field.type());
        this.names = name == null ? List.of(keys.parts().names().split(",", -1)) : List.of(name);
    }

    public KeyType type() {
        return type;
    }

    public int shardOf(Object key, int shardCount) {
        Object value = field == null ? key : Objects.requireNonNull(field.valueOf(key), "Part of the key is null");
        return ShardKey.shardOfBytes(type.encode(value), shardCount);
    }

    /** The shard that has all rows of a range; empty if they may be in any. */
    public OptionalInt shardOf(@Nullable KeyParts index, List<Object> prefix, int shardCount) {
        if (index == null && keys.isWhole(prefix)) {
            return OptionalInt.of(shardOf(prefix.get(0), shardCount));
        }
        byte[] bytes = index == null || isIn(index)
                ? Objects.requireNonNullElse(index, keys.parts()).select(names, prefix)
                : null;
        return bytes == null ? OptionalInt.empty() : OptionalInt.of(ShardKey.shardOfBytes(bytes, shardCount));
    }

    /** Whether rows that are equal in this index are in one shard. */
    public boolean isIn(KeyParts index) {
        return keys.json() instanceof RecordType && index.hasOfKey(names);
    }
}
