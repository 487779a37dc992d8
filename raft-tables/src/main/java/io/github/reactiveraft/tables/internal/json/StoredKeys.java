package io.github.reactiveraft.tables.internal.json;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts between the JSON of a key and its sortable bytes. It calls no constructor and takes any name for a constant,
 * so it works on every member, whichever release has written the key.
 */
final class StoredKeys {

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
