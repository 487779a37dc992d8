package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** A list or a set, as a JSON array. A set is written in a fixed order. What is read cannot be modified. */
final class CollectionType extends JsonType {

    private final JsonType element;
    private final boolean isSet;

    CollectionType(JsonType element, boolean isSet) {
        super((isSet ? "Set<" : "List<") + element.name() + ">");
        this.element = element;
        this.isSet = isSet;
    }

    JsonType element() {
        return element;
    }

    boolean isSet() {
        return isSet;
    }

    @Override
    void writeValue(Object value, JsonGenerator out, Scope scope) {
        out.writeStartArray();
        int depth = out.streamWriteContext().getNestingDepth();
        SortedMap<byte[], byte[]> sorted = new TreeMap<>(Arrays::compareUnsigned);
        int position = 0;
        try {
            for (Object each : isSet ? (Set<?>) value : (List<?>) value) {
                Scope inner = Objects.requireNonNull(scope.forPart(value, position));
                if (isSet) {
                    byte[] json = Json.writeAt(depth, nested -> element.write(each, nested, inner));
                    sorted.put(sortKey(element, each, json), json);
                } else {
                    element.write(each, out, inner);
                }
                position++;
            }
        } catch (InvalidValueException invalid) {
            throw invalid.within("[" + position + "]");
        }
        sorted.values().forEach(json -> out.writeRawValue(Json.text(json)));
        out.writeEndArray();
    }

    /** Scalars sort like the keys of tables, and everything else by its JSON. */
    static byte[] sortKey(JsonType type, Object value, byte[] json) {
        KeyFormat format = type instanceof TextualType textual ? textual.keyFormat() : null;
        // The JSON keeps apart what is equal as a key, such as 1.0 and 1.00.
        return format == null ? json : Json.concat(format.encode(value), json);
    }

    @Override
    Object readValue(JsonParser in, Scope scope) {
        if (!in.hasToken(JsonToken.START_ARRAY)) {
            throw Json.expected("an array", in);
        }
        List<Object> elements = new ArrayList<>();
        try {
            while (in.nextToken() != JsonToken.END_ARRAY) {
                elements.add(element.read(in, scope));
            }
        } catch (InvalidValueException invalid) {
            throw invalid.within("[" + elements.size() + "]");
        }
        if (isSet && scope.form() == Scope.Form.REPLICATED) {
            return FrozenSet.of(new FrozenMap.Order(element, scope), elements);
        }
        return isSet
                ? Collections.unmodifiableSet(
                        element instanceof TextualType ? new LinkedHashSet<>(elements) : new JsonSet(element, elements))
                : Collections.unmodifiableList(elements);
    }

    @Override
    boolean writePlain(Object value, PlainWriter out) {
        if (isSet || !out.open('[')) {
            return false;
        }
        for (Object each : (List<?>) value) {
            out.separate();
            if (each == null || !element.writePlain(each, out)) {
                return false;
            }
        }
        out.close(']');
        return true;
    }

    @Override
    @Nullable
    Object readPlain(PlainReader in) {
        if (isSet || !in.open('[')) {
            return null;
        }
        List<Object> elements = new ArrayList<>();
        while (!in.close(']')) {
            Object each = in.separate() ? element.readPlain(in) : null;
            if (each == null) {
                return null;
            }
            elements.add(each);
        }
        return Collections.unmodifiableList(elements);
    }

    @Override
    Object parseDefault(String text) {
        if (!text.equals("[]")) {
            throw new InvalidValueException("the only default of a list or a set is []");
        }
        return isSet ? Set.of() : List.of();
    }

    @Override
    public void describe(Elements elements) {
        element.describe(elements);
    }
}
