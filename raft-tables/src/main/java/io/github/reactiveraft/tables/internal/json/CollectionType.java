package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** A list or a set, as a JSON array. A set is written in a fixed order. What is read cannot be modified. */
final class CollectionType extends JsonType {

    private final JsonType element;
    private final boolean isSet;

    /** The format that orders the elements of a {@link SortedSet}; null for any other collection. */
    private final @Nullable KeyFormat keys;

    CollectionType(JsonType element, boolean isSet) {
        this((isSet ? "Set<" : "List<") + element.name() + ">", element, isSet, null);
    }

    private CollectionType(String name, JsonType element, boolean isSet, @Nullable KeyFormat keys) {
        super(name);
        this.element = element;
        this.isSet = isSet;
        this.keys = keys;
    }

    /**
     * The type of a set that is sorted like a table's keys. The type's name includes the order of a record's fields, so
     * that no release can change that order. Throws {@link IllegalArgumentException} if the elements cannot be keys.
     */
    static CollectionType sortedSet(JsonType element) {
        KeyFormat keys = KeyType.format(element, "the element of a SortedSet", 0);
        return new CollectionType("SortedSet<" + KeyType.layout(element) + ">", element, true, keys);
    }

    /** An immutable set of these elements. */
    FrozenSet<Object> frozen(Collection<Object> elements, Scope scope) {
        FrozenMap.Order order = keys == null ? FrozenMap.Order.byJson(element, scope) : keys::encode;
        return frozen(FrozenMap.of(
                order, elements.stream().map(each -> Map.entry(each, true)).toList()));
    }

    FrozenSet<Object> frozen(FrozenMap<Object, Boolean> elements) {
        return keys == null ? new FrozenSet<>(elements) : new FrozenSortedSet<>(elements);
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
                    sorted.put(keys == null ? sortKey(element, each, json) : keys.encode(each), json);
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
        if (keys != null || (isSet && scope.form() == Scope.Form.REPLICATED)) {
            return frozen(elements, scope);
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
        if (keys != null) {
            return frozen(List.of(), Scope.LENIENT);
        }
        return isSet ? Set.of() : List.of();
    }

    @Override
    public void describe(Elements elements) {
        if (isSet && keys == null && (element instanceof RecordType || element instanceof SealedType)) {
            elements.addSetOfRecords(element.name());
        }
        element.describe(elements);
    }
}
