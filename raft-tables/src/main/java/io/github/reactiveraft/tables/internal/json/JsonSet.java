package io.github.reactiveraft.tables.internal.json;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable set in the order in which it was read, which finds its elements by their JSON. A hash set would take
 * quadratic time for records with equal hash codes, because they are not comparable.
 */
final class JsonSet extends AbstractSet<Object> {

    private final JsonType type;
    private final Map<String, Object> byJson = new LinkedHashMap<>();

    JsonSet(JsonType type, List<Object> elements) {
        this.type = type;
        elements.forEach(element -> byJson.putIfAbsent(json(element), element));
    }

    private String json(@Nullable Object element) {
        return Json.text(Json.write(out -> type.write(element, out, Scope.LENIENT)));
    }

    @Override
    public boolean contains(@Nullable Object element) {
        try {
            return byJson.containsKey(json(element));
        } catch (InvalidValueException ofAnotherType) {
            return false;
        }
    }

    @Override
    public Iterator<Object> iterator() {
        return byJson.values().iterator();
    }

    @Override
    public int size() {
        return byJson.size();
    }
}
