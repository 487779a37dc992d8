package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The parts of the keys of a table or an index, which sort by the first part, then by the second, and so on. */
public final class KeyParts {

    private final List<Part> parts;

    /**
     * @param isOfValue whether it is a field of the row's value, and not of its key
     * @param fallback the JSON that stands for it in a row that lacks it
     * @param type null for a field that only a later release knows: its JSON then serves as its bytes
     */
    @SuppressWarnings("ArrayRecordComponent") // Parts are never compared.
    record Part(
            String name,
            String element,
            @Nullable JsonType type,
            boolean isOfValue,
            byte[] fallback,
            @Nullable RecordField field) {

        JsonType knownType() {
            return Objects.requireNonNull(type);
        }
    }

    KeyParts(List<Part> parts) {
        this.parts = parts;
    }

    /** The parts of an index, which are fields of the value or else of the key. */
    public static KeyParts ofFields(List<String> names, JsonType keys, JsonType values) {
        return new KeyParts(names.stream()
                .map(name -> find(name, keys, values)
                        .orElseThrow(() -> new IllegalArgumentException("neither " + values.name() + " nor "
                                + keys.name() + " is a record with a field '" + name + "'")))
                .toList());
    }

    /** The parts of a later release's index, which may have fields that only the schema describes. */
    public static KeyParts ofSchema(List<String> names, JsonType keys, JsonType values, Map<String, String> schema) {
        return new KeyParts(names.stream()
                .map(name -> find(name, keys, values).orElseGet(() -> {
                    String element = values.name() + "." + name;
                    byte[] fallback = Json.utf8(schema.getOrDefault(element + Elements.DEFAULT, "null"));
                    return new Part(name, element, null, true, fallback, null);
                }))
                .toList());
    }

    private static Optional<Part> find(String name, JsonType keys, JsonType values) {
        return field(values, name)
                .map(field -> part(field, true))
                .or(() -> field(keys, name).map(field -> part(field, false)));
    }

    private static Optional<RecordField> field(JsonType type, String name) {
        return type instanceof RecordType record ? record.field(name) : Optional.empty();
    }

    /** Throws {@link IllegalArgumentException} if the field cannot be sorted. */
    static Part part(RecordField field, boolean isOfValue) {
        JsonType type = field.type() instanceof OptionalType optional ? optional.present() : field.type();
        KeyType.format(type, field.element(), 0);
        return new Part(field.name(), field.element(), type, isOfValue, field.fallbackJson(), field);
    }

    /** Whether this release knows all parts. */
    public boolean isKnown() {
        return parts.stream().allMatch(part -> part.type() != null);
    }

    /** The bytes for a row as handlers read it; null if one of the fields is null or empty. */
    public byte @Nullable [] ofObjects(Object key, Object value) {
        KeyBuffer out = new KeyBuffer();
        for (Part part : parts) {
            Object field = Objects.requireNonNull(part.field()).valueOf(part.isOfValue() ? value : key);
            Object present = field instanceof Optional<?> optional ? optional.orElse(null) : field;
            if (present == null) {
                return null;
            }
            KeyType.format(part.knownType(), part.element(), 0).writer().accept(present, out);
        }
        return out.toArray();
    }

    /**
     * The same for a row that this release cannot read. No code of the user runs.
     *
     * @param key supplies the JSON of the row's key
     * @param value the JSON of each field of its value
     */
    public byte @Nullable [] ofJson(Supplier<byte[]> key, Map<String, byte[]> value) {
        KeyBuffer out = new KeyBuffer();
        for (Part part : parts) {
            byte[] json =
                    (part.isOfValue() ? value : RawJson.fields(key.get())).getOrDefault(part.name(), part.fallback());
            if (RawJson.isNull(json)) {
                return null;
            } else if (part.type() == null) {
                KeyFormats.STRING.writer().accept(Json.text(json), out);
            } else {
                StoredKeys.write(part.type(), json, out);
            }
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
                Object widened = value instanceof Integer small
                                && part.knownType().name().equals("long")
                        ? (Object) small.longValue()
                        : value;
                KeyType.format(part.knownType(), part.element(), 0).writer().accept(widened, out);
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

    /** The bytes of the parts with these names, among the first parts of a key; null if one of them is not given. */
    byte @Nullable [] select(List<String> names, List<?> values) {
        byte[] selected = {};
        for (String name : names) {
            int position = parts.stream().map(Part::name).toList().indexOf(name);
            if (position >= values.size()) {
                return null;
            }
            selected = Json.concat(
                    selected, new KeyParts(List.of(parts.get(position))).prefix(List.of(values.get(position))));
        }
        return selected;
    }

    /** Reads the first parts of a key from a JSON array. */
    public List<Object> read(JsonParser in) {
        if (!in.hasToken(JsonToken.START_ARRAY)) {
            throw Json.expected("an array with the first parts of the key " + this, in);
        }
        List<Object> values = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            values.add(part(values.size()).knownType().read(in, Scope.STRICT));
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

    /** Whether it has all these fields of the row's key. A field of the value with the same name does not count. */
    boolean hasOfKey(List<String> names) {
        return parts.stream()
                .filter(part -> !part.isOfValue())
                .map(Part::name)
                .toList()
                .containsAll(names);
    }

    /** The stored names of the parts, separated by commas. */
    public String names() {
        return parts.stream().map(Part::name).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return parts.stream()
                .map(part -> (part.type() == null ? "JSON" : part.type().name()) + " " + part.name())
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
