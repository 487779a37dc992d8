package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes a value behave as it would after it was written and read again: its collections are immutable, its maps and
 * sets have a fixed order, and hidden fields have their defaults. So a replica that has built a state and one that has
 * restored it cannot be told apart. Parts that are the same objects as in the previous value are skipped, so the cost
 * follows the size of the change.
 */
public final class Freezer {

    private final Scope scope;
    private final Consumer<String> onReplaced;

    /**
     * @param scope names the fields that the schema in force does not have yet, which are set to their defaults
     * @param onReplaced gets the name of a field if the constructor of its record has replaced the frozen collection,
     *     for example by a copy, whose order may then differ between replicas
     */
    public Freezer(Scope scope, Consumer<String> onReplaced) {
        this.scope = scope;
        this.onReplaced = onReplaced;
    }

    /**
     * Returns the frozen form of a value. Throws {@link InvalidValueException} if the value cannot be written. The path
     * in that error names no key of a map, because replicas may walk a user's map in different orders, and must all
     * give the same error.
     *
     * @param previous a frozen value of the same type, or null
     */
    public Object freeze(JsonType type, @Nullable Object value, @Nullable Object previous) {
        return freeze(type, value, previous, type.name(), 0);
    }

    /** @param step from the enclosing value to this one, for the path in errors */
    @SuppressWarnings("ReferenceEquality")
    private Object freeze(JsonType type, @Nullable Object value, @Nullable Object previous, String step, int depth) {
        try {
            if (value == null) {
                throw new InvalidValueException("a " + type.name() + " is required, but the value is null");
            }
            return value == previous ? value : changed(type, value, previous, depth);
        } catch (InvalidValueException invalid) {
            throw invalid.within(step);
        }
    }

    /** @param depth the number of objects and arrays around the value */
    private Object changed(JsonType type, Object value, @Nullable Object previous, int depth) {
        if (type instanceof TextualType scalar) {
            return scalar(scalar, value);
        } else if (type instanceof OptionalType optional) {
            Object before = previous instanceof Optional<?> old ? old.orElse(null) : null;
            return ((Optional<?>) value).map(present -> freeze(optional.present(), present, before, "", depth));
        } else if (depth == Json.MAX_DEPTH) {
            throw new InvalidValueException("values may be nested " + Json.MAX_DEPTH + " levels deep").beyondLimit();
        } else if (type instanceof SealedType sealed) {
            return changed(sealed.subtypeOf(value, scope), value, previous, depth + 1);
        } else if (type instanceof RecordType record) {
            return record(record, value, record.javaType().isInstance(previous) ? previous : null, depth + 1);
        } else if (type instanceof MapType map) {
            return map(map, value, previous, depth + 1);
        }
        CollectionType collection = (CollectionType) type;
        return collection.isSet()
                ? set(collection, value, previous, depth + 1)
                : list(collection.element(), (List<?>) value, previous, depth + 1);
    }

    private Object scalar(TextualType type, Object value) {
        if (value instanceof String || value instanceof Long || value instanceof Integer || value instanceof Boolean) {
            return value;
        }
        // The lenient scope writes floats as decimals, and so refuses a number that is not finite.
        String text = type.format(value, type instanceof EnumType ? scope : Scope.LENIENT);
        try {
            return type.parse(text, scope);
        } catch (InvalidValueException unreadable) {
            throw unreadable.beyondLimit();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private Object record(RecordType type, Object value, @Nullable Object previous, int depth) {
        @Nullable Object[] parts = new Object[type.fields().size()];
        boolean isFrozen = true;
        for (RecordField field : type.fields()) {
            Object given = field.valueOf(value);
            Object part = field(field, given, previous == null ? null : field.valueOf(previous), depth);
            parts[field.position()] = part;
            isFrozen &= part == given;
        }
        if (isFrozen) {
            return value;
        }
        Object record = type.construct(parts);
        for (RecordField field : type.fields()) {
            Object part = parts[field.position()];
            if ((part instanceof Map || part instanceof Collection) && field.valueOf(record) != part) {
                onReplaced.accept(field.element());
            }
        }
        return record;
    }

    private @Nullable Object field(RecordField field, @Nullable Object given, @Nullable Object previous, int depth) {
        if (!scope.hides(field.element()) && !field.isDefault(given)) {
            return freeze(field.type(), given, previous, "." + field.name(), depth);
        }
        // The field gets its default. That is never written, so neither the schema nor the depth limit applies to it.
        Object fallback = field.fallback();
        if (fallback instanceof Map || fallback instanceof Set) {
            return changed(field.type(), fallback, null, 0);
        }
        return fallback instanceof byte[] bytes ? bytes.clone() : fallback;
    }

    @SuppressWarnings("unchecked") // It is only read.
    private Object map(MapType type, Object value, @Nullable Object previous, int depth) {
        Map<?, ?> before = previous instanceof Map<?, ?> old ? old : Map.of();
        UnaryOperator<Map.Entry<Object, Object>> freeze = entry -> {
            Object key = freeze(type.keys(), entry.getKey(), null, "", depth);
            MapType.limited(type.keys().format(key, scope));
            return Map.entry(key, freeze(type.values(), entry.getValue(), before.get(key), "[]", depth));
        };
        Map<Object, Object> map = (Map<Object, Object>) value;
        return map instanceof FrozenMap<Object, Object> edited && edited.isCopyOf(previous)
                ? edited.mapEdits(freeze)
                : FrozenMap.of(
                        FrozenMap.Order.byJson(type.keys(), scope),
                        map.entrySet().stream().map(freeze).toList());
    }

    @SuppressWarnings("unchecked") // It is only read.
    private Object set(CollectionType type, Object value, @Nullable Object previous, int depth) {
        UnaryOperator<Object> freeze = each -> freeze(type.element(), each, null, "[]", depth);
        Set<Object> set = (Set<Object>) value;
        if (set instanceof FrozenSet<Object> edited
                && previous instanceof FrozenSet<?> before
                && edited.map().isCopyOf(before.map())) {
            return type.frozen(edited.map().mapEdits(entry -> Map.entry(freeze.apply(entry.getKey()), true)));
        }
        return type.frozen(set.stream().map(freeze).toList(), scope);
    }

    private Object list(JsonType element, List<?> list, @Nullable Object previous, int depth) {
        List<?> before = previous instanceof List<?> old ? old : List.of();
        List<Object> frozen = new ArrayList<>(list.size());
        for (Object each : list) {
            int index = frozen.size();
            frozen.add(freeze(element, each, index < before.size() ? before.get(index) : null, "[]", depth));
        }
        return List.copyOf(frozen);
    }
}
