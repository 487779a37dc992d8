package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** JSON as maps, lists and scalars, which any JSON library of an application can write. */
public final class JsonTrees {

    private JsonTrees() {}

    public static @Nullable Object parse(String json) {
        return Json.<@Nullable Object>read(Json.utf8(json), JsonTrees::plain);
    }

    static void write(@Nullable Object tree, JsonGenerator out) {
        if (tree instanceof Map<?, ?> fields) {
            out.writeStartObject();
            fields.forEach((name, value) -> write(value, out.writeName((String) name)));
            out.writeEndObject();
        } else if (tree instanceof List<?> items) {
            out.writeStartArray();
            items.forEach(item -> write(item, out));
            out.writeEndArray();
        } else if (tree instanceof String text) {
            out.writeString(text);
        } else {
            out.writeRawValue(String.valueOf(tree));
        }
    }

    private static @Nullable Object plain(JsonParser in) {
        if (in.hasToken(JsonToken.START_OBJECT)) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            for (String name = in.nextName(); name != null; name = in.nextName()) {
                in.nextToken();
                fields.put(name, plain(in));
            }
            return fields;
        }
        if (in.hasToken(JsonToken.START_ARRAY)) {
            List<@Nullable Object> items = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                items.add(plain(in));
            }
            return items;
        }
        return switch (in.currentToken()) {
            case VALUE_NULL -> null;
            case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getNumberValueExact();
            default -> in.getString();
        };
    }
}
