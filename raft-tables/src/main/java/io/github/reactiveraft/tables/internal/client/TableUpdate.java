package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.Scope;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The only {@link Update}. */
final class TableUpdate<K, V> implements Update<K, V> {

    private final Types types;
    private final Kind kind;
    private final @Nullable K key;
    private final @Nullable V value;
    private final boolean isExpired;

    /** A {@link StreamPosition} or {@link ShardPositions}. Its text is made only on demand. */
    private final @Nullable Object position;

    private final boolean endsTransaction;

    record Types(KeyType keys, JsonType values) {}

    TableUpdate(
            Types types, Kind kind, @Nullable K key, @Nullable V value, boolean isExpired, @Nullable Object position) {
        this(types, kind, key, value, isExpired, position, false);
    }

    private TableUpdate(
            Types types,
            Kind kind,
            @Nullable K key,
            @Nullable V value,
            boolean isExpired,
            @Nullable Object position,
            boolean endsTransaction) {
        this.endsTransaction = endsTransaction;
        this.types = types;
        this.kind = kind;
        this.key = key;
        this.value = value;
        this.isExpired = isExpired;
        this.position = position;
    }

    Update<K, V> at(@Nullable Object otherPosition, boolean isEnd) {
        return new TableUpdate<>(types, kind, key, value, isExpired, otherPosition, isEnd);
    }

    Update<K, V> asEnd() {
        return at(position, true);
    }

    @Override
    public boolean endsTransaction() {
        return endsTransaction;
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public K key() {
        if (key == null) {
            throw new IllegalStateException("An update of the kind " + kind + " has no key");
        }
        return key;
    }

    @Override
    public V value() {
        if (value == null) {
            throw new IllegalStateException("An update of the kind " + kind + " has no value");
        }
        return value;
    }

    @Override
    public boolean isExpired() {
        return isExpired;
    }

    @Override
    public Optional<String> position() {
        return Optional.ofNullable(position).map(Object::toString);
    }

    @Override
    public String json() {
        return "{\"kind\":\"" + kind.name().toLowerCase(Locale.ROOT) + "\""
                + (key == null
                        ? ""
                        : ",\"key\":" + Json.text(types.keys().json().encode(key, Scope.LENIENT)))
                + (value == null ? "" : ",\"value\":" + Json.text(types.values().encode(value, Scope.LENIENT)))
                + (kind == Kind.REMOVE ? ",\"expired\":" + isExpired : "")
                + "}";
    }

    @Override
    public String toString() {
        return json();
    }
}
