package io.github.reactiveraft.tables.internal.json;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The keys of a table, or a field of them, as only the schema describes them. No code of the user runs. */
public final class KeyLayout {

    private static final Pattern TOKEN = Pattern.compile("[^ ,()]+\\(?|\\)");

    private final String type;
    private final String name;
    private final List<KeyLayout> fields = new ArrayList<>();

    /** The type of a single value; null if this is the layout of a record. */
    private final @Nullable JsonType scalar;

    private KeyLayout(Deque<String> tokens, Map<String, String> schema, boolean isField) {
        String first = tokens.remove();
        type = first.replace("(", "");
        if (first.endsWith("(")) {
            scalar = null;
            while (!tokens.element().equals(")")) {
                fields.add(new KeyLayout(tokens, schema, true));
            }
            tokens.remove();
        } else {
            scalar = Scalars.named("enum".equals(schema.get(type)) ? "String" : type);
        }
        name = isField ? tokens.remove() : "";
    }

    /** Reads the description of a table, which begins with the {@link KeyType#toString} of its keys. */
    public static KeyLayout of(String description, Map<String, String> schema) {
        List<String> tokens =
                TOKEN.matcher(description).results().map(MatchResult::group).toList();
        return new KeyLayout(new ArrayDeque<>(tokens), schema, false);
    }

    public String type() {
        return type;
    }

    /** The name of the field; empty for the whole key. */
    public String name() {
        return name;
    }

    public boolean isRecord() {
        return scalar == null;
    }

    /** The fields of a record, in the order in which they sort. */
    public List<KeyLayout> fields() {
        return fields;
    }

    public byte[] toJson(byte[] stored) {
        return toJson(ByteBuffer.wrap(stored));
    }

    private byte[] toJson(ByteBuffer stored) {
        if (scalar != null) {
            return StoredKeys.toJson(scalar, stored);
        }
        SortedMap<String, byte[]> json = new TreeMap<>();
        fields.forEach(field -> json.put(field.name, field.toJson(stored)));
        return RawJson.object(json);
    }

    /**
     * The bytes with which all keys begin that have these first parts. Throws {@link InvalidValueException}.
     *
     * @param parts the JSON of each
     */
    public byte[] prefix(List<byte[]> parts) {
        List<KeyLayout> all = isRecord() ? fields : List.of(this);
        if (parts.size() > all.size()) {
            throw new InvalidValueException("The range has " + parts.size() + " parts, but the key only " + all.size());
        }
        KeyBuffer out = new KeyBuffer();
        for (int i = 0; i < parts.size(); i++) {
            all.get(i).write(parts.get(i), out);
        }
        return out.toArray();
    }

    /**
     * The stored form of a whole key, which is the same for all its spellings. Throws {@link InvalidValueException}.
     */
    public byte[] toBytes(byte[] json) {
        KeyBuffer out = new KeyBuffer();
        write(json, out);
        return out.toArray();
    }

    private void write(byte[] json, KeyBuffer out) {
        if (scalar != null) {
            StoredKeys.write(scalar, json, out);
            return;
        }
        Map<String, byte[]> given = RawJson.fields(json);
        for (KeyLayout field : fields) {
            byte[] value = given.get(field.name);
            if (value == null) {
                throw new InvalidValueException("the field is missing").within(type + "." + field.name);
            }
            field.write(value, out);
        }
    }
}
