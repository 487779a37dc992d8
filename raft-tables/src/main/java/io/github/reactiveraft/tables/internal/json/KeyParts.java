package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The parts of the keys of a table or an index, which sort by the first part, then by the second, and so on. */
public final class KeyParts {

    private final List<Part> parts;

    /** @param getter takes the key, or for an index the key and the value of the row */
    record Part(
            String name,
            String element,
            JsonType type,
            KeyFormat format,
            BiFunction<Object, Object, @Nullable Object> getter) {}

    KeyParts(List<Part> parts) {
        this.parts = parts;
    }

    /** The parts of an index, which are fields of the value or else of the key. */
    public static KeyParts ofFields(List<String> names, JsonType keys, JsonType values) {
        return new KeyParts(names.stream()
                .map(name -> field(values, name)
                        .map(field -> part(field, (key, value) -> field.valueOf(value)))
                        .or(() -> field(keys, name).map(field -> part(field, (key, value) -> field.valueOf(key))))
                        .orElseThrow(() -> new IllegalArgumentException("neither " + values.name() + " nor "
                                + keys.name() + " is a record with a field '" + name + "'")))
                .toList());
    }

    private static Optional<RecordField> field(JsonType type, String name) {
        return type instanceof RecordType record ? record.field(name) : Optional.empty();
    }

    static Part part(RecordField field, BiFunction<Object, Object, @Nullable Object> getter) {
        JsonType type = field.type() instanceof OptionalType optional ? optional.present() : field.type();
        return new Part(field.name(), field.element(), type, KeyType.format(type, field.element(), 0), getter);
    }

    /** The bytes for a row; null if one of the fields is null or empty. */
    public byte @Nullable [] of(Object key, Object value) {
        KeyBuffer out = new KeyBuffer();
        for (Part part : parts) {
            Object field = part.getter().apply(key, value);
            Object present = field instanceof Optional<?> optional ? optional.orElse(null) : field;
            if (present == null) {
                return null;
            }
            part.format().writer().accept(present, out);
        }
        return out.toArray();
    }

    /** The bytes with which all keys begin that have these first parts. Throws {@link InvalidValueException}. */
    public byte[] prefix(List<?> values) {
        KeyBuffer out = new KeyBuffer();
        for (int i = 0; i < values.size(); i++) {
            Part part = part(i);
            Object value = values.get(i);
            try {
                Object widened =
                        value instanceof Integer small && part.type().name().equals("long")
                                ? (Object) small.longValue()
                                : value;
                part.format().writer().accept(widened, out);
            } catch (ClassCastException wrongType) {
                throw new InvalidValueException(
                        InvalidValueException.Kind.MALFORMED,
                        "part " + (i + 1) + " of the key " + this + " cannot be of the type "
                                + value.getClass().getSimpleName(),
                        wrongType);
            }
        }
        return out.toArray();
    }

    /** Reads the first parts of a key from a JSON array. */
    public List<Object> read(JsonParser in) {
        if (!in.hasToken(JsonToken.START_ARRAY)) {
            throw Json.expected("an array with the first parts of the key " + this, in);
        }
        List<Object> values = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            values.add(part(values.size()).type().read(in, Scope.STRICT));
        }
        return values;
    }

    private Part part(int position) {
        if (position >= parts.size()) {
            throw new InvalidValueException("the range has more parts than the key " + this);
        }
        return parts.get(position);
    }

    /** Whether one of the parts is this field of the schema. */
    public boolean has(String element) {
        return parts.stream().anyMatch(part -> part.element().equals(element));
    }

    /** The stored names of the parts, separated by commas. */
    public String names() {
        return parts.stream().map(Part::name).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return parts.stream()
                .map(part -> part.type().name() + " " + part.name())
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
