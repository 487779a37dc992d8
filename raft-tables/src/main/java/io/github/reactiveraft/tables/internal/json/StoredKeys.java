package io.github.reactiveraft.tables.internal.json;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Converts between the JSON of a key and its sortable bytes. It calls no constructor and takes any name for a constant,
 * so it works on every member, whichever release has written the key.
 */
public final class StoredKeys {

    private static final Pattern TOKEN = Pattern.compile("[^ ,()]+\\(?|\\)");

    private StoredKeys() {}

    static byte[] toJson(JsonType type, ByteBuffer key) {
        if (type instanceof RecordType record) {
            SortedMap<String, byte[]> fields = new TreeMap<>();
            record.fields().forEach(field -> fields.put(field.name(), toJson(field.type(), key)));
            return RawJson.object(fields);
        }
        JsonType scalar = withoutConstants(type);
        return scalar.encode(KeyType.format(scalar, "", 0).reader().apply(key), Scope.LENIENT);
    }

    /**
     * For a table that only the schema describes.
     *
     * @param layout begins with the {@link KeyType#toString} of its keys
     */
    public static byte[] toJson(String layout, Map<String, String> schema, byte[] key) {
        return toJson(
                new ArrayDeque<>(
                        TOKEN.matcher(layout).results().map(MatchResult::group).toList()),
                schema,
                ByteBuffer.wrap(key));
    }

    private static byte[] toJson(Deque<String> tokens, Map<String, String> schema, ByteBuffer key) {
        String type = tokens.remove();
        if (!type.endsWith("(")) {
            return toJson(Scalars.named("enum".equals(schema.get(type)) ? "String" : type), key);
        }
        SortedMap<String, byte[]> fields = new TreeMap<>();
        while (!tokens.element().equals(")")) {
            byte[] value = toJson(tokens, schema, key);
            fields.put(tokens.remove(), value);
        }
        tokens.remove();
        return RawJson.object(fields);
    }

    static void write(JsonType type, byte[] json, KeyBuffer out) {
        if (type instanceof RecordType record) {
            Map<String, byte[]> fields = RawJson.fields(json);
            for (RecordField field : record.fields()) {
                byte[] value = fields.get(field.name());
                if (value == null) {
                    throw new InvalidValueException("the field is missing").within(field.element());
                }
                write(field.type(), value, out);
            }
        } else {
            JsonType scalar = withoutConstants(type);
            KeyType.format(scalar, "", 0).writer().accept(scalar.decode(json), out);
        }
    }

    private static JsonType withoutConstants(JsonType type) {
        return type instanceof EnumType ? TypeMapper.of(String.class) : type;
    }
}
