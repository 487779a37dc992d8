package io.github.reactiveraft.tables.internal.json;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;

/** A sealed interface of records, as <code>{"Card": {...}}</code>. A name selects a permitted record, never a class. */
final class SealedType extends JsonType {

    private final Class<?> type;
    private final SortedMap<String, RecordType> byName = new TreeMap<>();
    private final Map<Class<?>, RecordType> byClass = new HashMap<>();

    SealedType(Class<?> type) {
        super(Names.of(type));
        this.type = type;
    }

    void add(RecordType subtype) {
        Names.putOnce(byName, subtype.name(), subtype, "subtypes of " + name());
        byClass.put(subtype.javaType(), subtype);
    }

    Collection<RecordType> subtypes() {
        return byName.values();
    }

    RecordType subtype(String name) {
        return Objects.requireNonNull(byName.get(name));
    }

    /** Throws if the value's record is not in force. */
    RecordType subtypeOf(Object value, Scope scope) {
        RecordType subtype = Objects.requireNonNull(byClass.get(type.cast(value).getClass()));
        requireInForce(subtype, scope);
        return subtype;
    }

    @Override
    void writeValue(Object value, JsonGenerator out, Scope scope) {
        RecordType subtype = subtypeOf(value, scope);
        out.writeStartObject();
        out.writeName(subtype.name());
        subtype.write(value, out, scope);
        out.writeEndObject();
    }

    @Override
    Object readValue(JsonParser in, Scope scope) {
        String name = Json.openTagged(in);
        RecordType subtype = byName.get(name);
        if (subtype == null) {
            throw new InvalidValueException(InvalidValueException.quoted(name) + " is not one of " + byName.keySet());
        }
        requireInForce(subtype, scope);
        Object value = subtype.read(in, scope);
        Json.closeTagged(in);
        return value;
    }

    private void requireInForce(RecordType subtype, Scope scope) {
        if (!scope.hidden().isEmpty()) {
            scope.require(name() + "." + subtype.name());
        }
    }

    @Override
    public void describe(Elements elements) {
        if (elements.addType(name(), type, "sealed")) {
            byName.forEach((name, subtype) -> {
                elements.add(name() + "." + name, Elements.SUBTYPE);
                subtype.describe(elements);
            });
        }
    }
}
