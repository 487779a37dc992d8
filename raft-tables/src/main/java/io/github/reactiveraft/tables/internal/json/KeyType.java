package io.github.reactiveraft.tables.internal.json;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of a table: a scalar, or a record of scalars and records, which sorts by its fields in their order. */
public final class KeyType {

    private static final int MAX_NESTING = 8;

    private final JsonType json;
    private final KeyFormat format;
    private final KeyParts parts;
    private final boolean hasDecimals;

    /** Throws {@link IllegalArgumentException} if the type cannot be a key. */
    public KeyType(JsonType json) {
        this.json = json;
        this.format = format(json, "the key", 0);
        this.hasDecimals = Stream.of("BigDecimal", "double", "float").anyMatch(layout(json)::contains);
        this.parts = new KeyParts(
                json instanceof RecordType record
                        ? record.fields().stream()
                                .map(field -> KeyParts.part(field, false))
                                .toList()
                        : List.of(new KeyParts.Part("key", "", json, false, Json.utf8("null"), null)));
    }

    static KeyFormat format(JsonType type, String place, int depth) {
        if (type instanceof RecordType record && depth < MAX_NESTING) {
            return composite(record, depth);
        }
        KeyFormat format = type instanceof TextualType textual ? textual.keyFormat() : null;
        if (format == null) {
            throw new IllegalArgumentException(
                    place + " cannot be sorted, because it is a " + type.name()
                            + "; use a string, number, boolean, enum, UUID, byte[], Instant, Duration, local date or time, or a record of these");
        }
        return format;
    }

    private static KeyFormat composite(RecordType record, int depth) {
        List<RecordField> fields = record.fields();
        // If fields are missing, the record is still being mapped, so it contains a SortedSet of its own type.
        if (fields.size() < record.javaType().getRecordComponents().length) {
            throw new IllegalArgumentException(record.name() + " cannot be sorted, because it contains a SortedSet");
        }
        List<KeyFormat> formats = new ArrayList<>();
        for (RecordField field : fields) {
            if (!field.isRequired()) {
                throw new IllegalArgumentException(
                        field.element() + " is part of a key, so it cannot be optional or have a default");
            }
            formats.add(format(field.type(), field.element(), depth + 1));
        }
        BiConsumer<Object, KeyBuffer> writer = (key, out) -> {
            Object whole = record.javaType().cast(key);
            for (int i = 0; i < fields.size(); i++) {
                Object value = fields.get(i).valueOf(whole);
                if (value == null) {
                    throw new InvalidValueException("part of a key is null")
                            .within(fields.get(i).element());
                }
                formats.get(i).writer().accept(value, out);
            }
        };
        return new KeyFormat(
                writer,
                in -> record.construct(
                        formats.stream().map(each -> each.reader().apply(in)).toArray()));
    }

    public JsonType json() {
        return json;
    }

    public KeyParts parts() {
        return parts;
    }

    /** The bytes with which all keys begin that have these first parts. A whole key may stand for all its parts. */
    public byte[] prefix(List<Object> values) {
        return isWhole(values) ? encode(values.get(0)) : parts.prefix(values);
    }

    boolean isWhole(List<Object> values) {
        return values.size() == 1
                && json instanceof RecordType record
                && record.javaType().isInstance(values.get(0));
    }

    /** Whether equal values of the two types have the same bytes, as an int and a long have. */
    public boolean isLike(KeyType other) {
        return kinds(json).equals(kinds(other.json));
    }

    private static String kinds(JsonType type) {
        if (type instanceof RecordType record) {
            return record.fields().stream().map(field -> kinds(field.type())).collect(Collectors.joining(","));
        }
        return type instanceof EnumType ? "String" : type.name().replaceFirst("^(byte|short|int)$", "long");
    }

    public byte[] encode(Object key) {
        return format.encode(Objects.requireNonNull(key, "The key is null"));
    }

    /** The JSON of a key, which is the same for keys with the same bytes, such as 1.0 and 1.00. */
    public byte[] toJson(Object key, Scope scope) {
        return json.encode(hasDecimals ? decode(encode(key)) : key, scope);
    }

    /** The JSON of a stored key. No code of the user runs. */
    public byte[] toJson(byte[] stored) {
        return StoredKeys.toJson(json, ByteBuffer.wrap(stored));
    }

    public Object decode(byte[] bytes) {
        return format.reader().apply(ByteBuffer.wrap(bytes));
    }

    /** For the schema. Unlike the description of a record, it shows the order of the fields. */
    @Override
    public String toString() {
        return layout(json);
    }

    static String layout(JsonType type) {
        return type instanceof RecordType record
                ? record.fields().stream()
                        .map(field -> layout(field.type()) + " " + field.name())
                        .collect(Collectors.joining(", ", record.name() + "(", ")"))
                : type.name();
    }
}
