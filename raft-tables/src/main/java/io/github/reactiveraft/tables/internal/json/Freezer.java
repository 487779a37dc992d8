package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes a value behave as it would after it was written and read again: its collections are immutable, its maps and
 * sets are sorted, and hidden fields have their defaults. So a replica that has built a state and one that has restored
 * it cannot be told apart. Parts that are the same objects as in the previous value are skipped, so the cost follows
 * the size of the change.
 */
public final class Freezer {

    private final Scope scope;
    private final Consumer<String> onReplaced;

    /**
     * @param scope what is hidden
     * @param onReplaced gets the name of a field whose record has swapped the frozen collection for another one
     */
    public Freezer(Scope scope, Consumer<String> onReplaced) {
        this.scope = scope;
        this.onReplaced = onReplaced;
    }

    /**
     * Throws {@link InvalidValueException} if the value cannot be written. Its kind is {@code MALFORMED} only if the
     * value is beyond a limit.
     *
     * @param previous a frozen value of the same type, or null
     */
    public Object freeze(JsonType type, @Nullable Object value, @Nullable Object previous) {
        return freeze(type, value, previous, type.name(), 0);
    }

    /** @param step from the enclosing value to this one, for the path in errors */
    private Object freeze(JsonType type, @Nullable Object value, @Nullable Object previous, Object step, int depth) {
        if (value == null) {
            throw new InvalidValueException(
                            InvalidValueException.Kind.USER_CODE,
                            "a " + type.name() + " is required, but the value is null",
                            null)
                    .within(step.toString());
        }
        try {
            return value == previous ? value : changed(type, value, previous, depth);
        } catch (InvalidValueException invalid) {
            throw invalid.within(step.toString());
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
            throw new InvalidValueException("values may be nested at most " + Json.MAX_DEPTH + " levels deep");
        } else if (type instanceof SealedType sealed) {
            return changed(sealed.subtypeOf(value, scope), value, previous, depth + 1);
        } else if (type instanceof RecordType record) {
            return record(record, value, record.javaType().isInstance(previous) ? previous : null, depth + 1);
        } else if (type instanceof MapType map) {
            return map(map, (Map<?, ?>) value, previous, depth + 1);
        } else if (type instanceof CollectionType list && !list.isSet()) {
            return list(list.element(), (List<?>) value, previous instanceof List<?> old ? old : List.of(), depth + 1);
        }
        return type.decode(Json.writeAt(depth, out -> type.write(value, out, scope)));
    }

    private Object scalar(TextualType type, Object value) {
        return value instanceof String || value instanceof Long || value instanceof Integer || value instanceof Boolean
                ? value
                : type.parse(type.format(value, scope), scope);
    }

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
        boolean isAbsent = given == null || Objects.equals(field.type().absent(), given);
        Object value = given;
        if (scope.hides(field.element()) || (isAbsent && field.isOptionalIn(scope))) {
            value = field.fallback();
            if (value == null) {
                return null;
            }
        } else if (isAbsent && !field.isRequired()) {
            throw InvalidValueException.notInForce(field.element() + Elements.DEFAULT);
        }
        return freeze(field.type(), value, previous, new Step(".", field.name(), ""), depth);
    }

    private Object map(MapType type, Map<?, ?> map, @Nullable Object previous, int depth) {
        Map<?, ?> before = previous instanceof Map<?, ?> old ? old : Map.of();
        @SuppressWarnings("unchecked") // It is only read.
        Map<Object, Object> given = (Map<Object, Object>) map;
        return FrozenMap.of(type.keys(), given, previous, (key, value) -> {
            Object frozenKey = freeze(type.keys(), key, null, "", depth);
            String name = MapType.limited(type.keys().format(frozenKey, scope));
            Object step = new Step("[", name, "]");
            return Map.entry(frozenKey, freeze(type.values(), value, before.get(frozenKey), step, depth));
        });
    }

    private Object list(JsonType element, List<?> list, List<?> previous, int depth) {
        List<Object> frozen = new ArrayList<>(list.size());
        for (Object each : list) {
            int index = frozen.size();
            Object before = index < previous.size() ? previous.get(index) : null;
            frozen.add(each == before && each != null ? each : freeze(element, each, before, "[" + index + "]", depth));
        }
        return List.copyOf(frozen);
    }

    /** A part of a path, which becomes a text only for an error. */
    private record Step(String start, String name, String end) {
        @Override
        public String toString() {
            return start + (end.isEmpty() ? name : InvalidValueException.quoted(name)) + end;
        }
    }
}
