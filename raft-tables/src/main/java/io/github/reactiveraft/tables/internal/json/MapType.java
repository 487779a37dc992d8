package io.github.reactiveraft.tables.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** A map, as a JSON object in the order of its keys. What is read cannot be modified. */
final class MapType extends JsonType {

    private final TextualType keys;
    private final JsonType values;

    MapType(JsonType keys, JsonType values) {
        super("Map<" + keys.name() + "," + values.name() + ">");
        if (!(keys instanceof TextualType textual)) {
            throw new IllegalArgumentException("the keys of a map must be strings, numbers, enums, UUIDs or times, not "
                    + keys.name() + "; use a list of records, or a table");
        }
        this.keys = textual;
        this.values = values;
    }

    TextualType keys() {
        return keys;
    }

    JsonType values() {
        return values;
    }

    @Override
    void writeValue(Object value, JsonGenerator out, Scope scope) {
        Collection<? extends Map.Entry<?, ?>> entries =
                value instanceof FrozenMap<?, ?> frozen ? frozen.entrySet() : sorted((Map<?, ?>) value, scope);
        out.writeStartObject();
        for (Map.Entry<?, ?> entry : entries) {
            String name = limited(keys.format(entry.getKey(), scope));
            Scope inner = scope.forPart(value, entry.getKey());
            if (inner == null || scope.hidesKey(name)) {
                continue;
            }
            out.writeName(name);
            try {
                values.write(entry.getValue(), out, inner);
            } catch (InvalidValueException invalid) {
                throw invalid.within("[" + InvalidValueException.quoted(name) + "]");
            }
        }
        out.writeEndObject();
    }

    private Collection<Map.Entry<?, ?>> sorted(Map<?, ?> map, Scope scope) {
        SortedMap<byte[], Map.Entry<?, ?>> sorted = new TreeMap<>(Arrays::compareUnsigned);
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            byte[] json = Json.write(alone -> keys.write(entry.getKey(), alone, scope.showing(null)));
            sorted.put(CollectionType.sortKey(keys, entry.getKey(), json), entry);
        }
        return sorted.values();
    }

    @Override
    Object readValue(JsonParser in, Scope scope) {
        if (!in.hasToken(JsonToken.START_OBJECT)) {
            throw Json.expected("an object", in);
        }
        boolean isFrozen = scope.form() == Scope.Form.REPLICATED;
        // For a frozen map, duplicates are found by the keys' texts, as that map does. Equal URIs can differ in text.
        Map<Object, Map.Entry<Object, Object>> entries = new LinkedHashMap<>();
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            in.nextToken();
            if (scope.hidesKey(name)) {
                in.skipChildren();
                continue;
            }
            try {
                Object key = keys.parse(limited(name), scope);
                Object identity = isFrozen ? keys.format(key, scope) : key;
                if (entries.put(identity, Map.entry(key, values.read(in, scope))) != null) {
                    throw new InvalidValueException("the key occurs twice");
                }
            } catch (InvalidValueException invalid) {
                throw invalid.within("[" + InvalidValueException.quoted(name) + "]");
            }
        }
        if (isFrozen) {
            return FrozenMap.of(FrozenMap.Order.byJson(keys, scope), entries.values());
        }
        Map<Object, Object> map = new LinkedHashMap<>();
        entries.values().forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return Collections.unmodifiableMap(map);
    }

    /** The parser refuses longer names, and some versions of it refuse or change half of a surrogate pair. */
    static String limited(String name) {
        if (name.length() > Json.MAX_NAME_LENGTH || !UTF_8.newEncoder().canEncode(name)) {
            throw new InvalidValueException(
                            "the key of a map must be valid Unicode of at most " + Json.MAX_NAME_LENGTH + " chars")
                    .beyondLimit();
        }
        return name;
    }

    @Override
    Object parseDefault(String text) {
        if (!text.equals("{}")) {
            throw new InvalidValueException("the only default of a map is {}");
        }
        return Map.of();
    }

    @Override
    public void describe(Elements elements) {
        keys.describe(elements);
        values.describe(elements);
    }
}
