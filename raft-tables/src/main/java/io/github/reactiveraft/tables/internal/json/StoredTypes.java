package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The types of a service as only its schema describes them, each by its name there. For any thread. */
public final class StoredTypes {

    /** The most bytes of a value with its defaults filled in: one and a half times the largest stored value. */
    private static final int MAX_BYTES = 3 << 19;

    private final Map<String, String> schema;
    private final Set<String> retired;
    private final Map<String, List<Field>> fields = new HashMap<>();

    /**
     * A field of a record.
     *
     * @param fallback the JSON that it has if it is missing; null if it is required
     */
    public record Field(String name, String type, @Nullable String fallback) {}

    /** @param retired the names of former elements */
    public StoredTypes(Map<String, String> schema, Set<String> retired) {
        this.schema = schema;
        this.retired = retired;
        new TreeMap<>(schema).forEach((element, type) -> {
            String owner = Elements.owner(element);
            if (isRecord(owner) && !element.endsWith(Elements.DEFAULT)) {
                fields.computeIfAbsent(owner, first -> new ArrayList<>())
                        .add(new Field(
                                element.substring(owner.length() + 1), type, schema.get(element + Elements.DEFAULT)));
            }
        });
    }

    public boolean isRecord(String type) {
        return "record".equals(schema.get(type));
    }

    /** Whether its values are JSON objects or arrays. */
    public boolean isStructured(String type) {
        return isRecord(type) || "sealed".equals(schema.get(type)) || type.endsWith(">");
    }

    /** The fields of a record, in the order of their names. */
    public List<Field> fieldsOf(String record) {
        return fields.getOrDefault(record, List.of());
    }

    /** Empty unless the type is an enum. */
    public List<String> constantsOf(String type) {
        return schema.keySet().stream()
                .filter(element ->
                        Elements.owner(element).equals(type) && Elements.CONSTANT.equals(schema.get(element)))
                .map(element -> element.substring(type.length() + 1))
                .toList();
    }

    /**
     * Stored JSON as a handler reads it: with the defaults that it leaves out, and without retired fields. Empty if
     * that would be more than {@link #MAX_BYTES}, as for a long list of records with many defaults.
     */
    public Optional<byte[]> complete(String type, byte[] json) {
        AtomicLong byteCount = new AtomicLong(json.length);
        byte[] completed = complete(type, json, count -> byteCount.addAndGet(count) <= MAX_BYTES);
        return byteCount.get() <= MAX_BYTES ? Optional.of(completed) : Optional.empty();
    }

    /** @param hasRoom is asked before so many bytes are added */
    private byte[] complete(String type, byte[] json, IntPredicate hasRoom) {
        if (json[0] != '{' && json[0] != '[') {
            return json;
        } else if (type.startsWith("Optional<")) {
            return complete(argument(type, '<'), json, hasRoom);
        } else if (type.endsWith(">")) {
            String element = argument(type, type.startsWith("Map<") ? ',' : '<');
            return isStructured(element) ? RawJson.withEach(json, value -> complete(element, value, hasRoom)) : json;
        }
        SortedMap<String, byte[]> stored = RawJson.fields(json);
        if (!isRecord(type)) {
            stored.replaceAll((subtype, value) -> complete(subtype, value, hasRoom));
            return RawJson.object(stored);
        }
        if (!retired.isEmpty()) {
            stored.keySet().removeIf(name -> retired.contains(type + "." + name));
        }
        for (Field field : fieldsOf(type)) {
            byte[] value = stored.get(field.name());
            if (value != null) {
                stored.put(field.name(), complete(field.type(), value, hasRoom));
            } else if (field.fallback() != null
                    && !field.fallback().equals("null")
                    && hasRoom.test(field.name().length() + field.fallback().length() + "\"\":,".length())) {
                stored.put(field.name(), Json.utf8(field.fallback()));
            }
        }
        return RawJson.object(stored);
    }

    /** The last type argument, which follows this character. The keys of a map have no arguments of their own. */
    private static String argument(String type, char before) {
        return type.substring(type.indexOf(before) + 1, type.length() - 1);
    }
}
