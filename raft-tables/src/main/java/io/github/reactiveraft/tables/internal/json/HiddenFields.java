package io.github.reactiveraft.tables.internal.json;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Takes the fields that a scope hides out of a tree, because a declared serializer may write them all the same. */
final class HiddenFields {

    private HiddenFields() {}

    static void remove(@Nullable Object tree, JsonType type, Scope scope, Shown shown) {
        if (type instanceof OptionalType optional) {
            remove(tree, optional.present(), scope, shown);
        } else if (type instanceof SealedType sealed) {
            sealed.subtypes().forEach(subtype -> remove(tree, subtype, scope, shown));
        } else if (type instanceof CollectionType collection && tree instanceof List<?> items) {
            items.forEach(item -> remove(item, collection.element(), scope, shown));
        } else if (type instanceof MapType map && tree instanceof Map<?, ?> entries) {
            entries.keySet().removeIf(key -> scope.hidesKey((String) key));
            entries.values().forEach(value -> remove(value, map.values(), scope, shown));
        } else if (type instanceof RecordType record && tree instanceof Map<?, ?> fields) {
            for (RecordField field : record.fields()) {
                String name = shown.nameOf(record.javaType(), field.position());
                if (name == null) {
                    return;
                } else if (scope.hides(field.element())) {
                    fields.remove(name);
                } else {
                    remove(fields.get(name), field.type(), scope.within(field.element()), shown);
                }
            }
        }
    }
}
