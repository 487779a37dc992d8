package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The field of a command or query that selects its shard. It is a name and not a function, so that the schema can hold
 * it, and no release can send a key to another shard than the one that has its rows.
 */
public final class ShardKey {

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final List<RecordField> path = new ArrayList<>();
    private final KeyType type;

    /** Throws {@link IllegalArgumentException} unless the dotted names lead to a required field that can be a key. */
    public ShardKey(RecordType request, String names) {
        JsonType owner = request;
        for (String name : names.split("\\.", -1)) {
            RecordField field = field(owner, name);
            path.add(field);
            owner = field.type();
        }
        type = new KeyType(owner);
    }

    static RecordField field(JsonType owner, String name) {
        RecordField field = anyField(owner, name);
        if (!field.isRequired()) {
            throw new IllegalArgumentException(field.element() + " cannot be optional or have a default");
        }
        return field;
    }

    static RecordField anyField(JsonType owner, String name) {
        List<RecordField> fields = owner instanceof RecordType record ? record.fields() : List.of();
        return fields.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(owner.name() + " has no field '" + name + "', only "
                        + fields.stream().map(RecordField::name).toList()));
    }

    /** Throws {@link InvalidValueException} if the field is null. */
    public int shardOf(Object request, int shardCount) {
        Object value = request;
        for (RecordField field : path) {
            Object inner = field.valueOf(value);
            if (inner == null) {
                throw new InvalidValueException("the shard key is null").within(field.element());
            }
            value = inner;
        }
        return shardOfBytes(type.encode(value), shardCount);
    }

    /** Throws {@link IllegalArgumentException} if the value cannot be a key. */
    public static int shardOfKey(Object key, int shardCount) {
        return shardOfBytes(typeOf(key).encode(key), shardCount);
    }

    /** Throws {@link IllegalArgumentException} if the value cannot be a key. */
    public static KeyType typeOf(Object key) {
        Objects.requireNonNull(key, "key");
        return new KeyType(
                TypeMapper.of(key instanceof Enum<?> constant ? constant.getDeclaringClass() : key.getClass()));
    }

    public KeyType type() {
        return type;
    }

    /** FNV-1a, whose low bits are weak, and then MurmurHash3's finalizer. Stored rows rely on it: never change it. */
    public static int shardOfBytes(byte[] key, int shardCount) {
        long hash = FNV_OFFSET;
        for (byte each : key) {
            hash = (hash ^ Byte.toUnsignedLong(each)) * FNV_PRIME;
        }
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        hash = (hash ^ (hash >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return (int) Long.remainderUnsigned(hash ^ (hash >>> 33), shardCount);
    }

    /** For the schema, such as {@code String seat.show}. It shows the order of a record's fields. */
    @Override
    public String toString() {
        return type + " " + path.stream().map(RecordField::name).collect(Collectors.joining("."));
    }
}
