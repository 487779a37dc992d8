package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The field by which a consumer orders its events. It is a name and not a function, so that it can be found in the
 * stored JSON of any event: also of one that waited before it was declared, and of one that this release cannot read.
 */
public final class OrderingKey {

    private final boolean isSealed;

    /** The fields that lead to the key, by the name of each record that can be an event. */
    private final TreeMap<String, List<RecordField>> paths = new TreeMap<>();

    /** Throws {@link IllegalArgumentException} unless each event has this field, with the same type. */
    public OrderingKey(Class<?> eventType, String dottedNames) {
        isSealed = !eventType.isRecord();
        for (Class<?> each : TypeMapper.records(eventType)) {
            RecordType event = TypeMapper.record(each);
            paths.put(event.name(), pathIn(event, dottedNames));
        }
        Map<String, String> types = new TreeMap<>();
        paths.forEach(
                (event, path) -> types.put(event, present(last(path).type()).name()));
        if (types.values().stream().collect(Collectors.toSet()).size() > 1) {
            throw new IllegalArgumentException(
                    "'" + dottedNames + "' needs the same type in all events, but has " + types);
        }
    }

    private static List<RecordField> pathIn(RecordType event, String dottedNames) {
        List<RecordField> path = new ArrayList<>();
        JsonType owner = event;
        String[] names = dottedNames.split("\\.", -1);
        for (int i = 0; i < names.length; i++) {
            // Only the key itself may be missing.
            path.add(i < names.length - 1 ? ShardKey.field(owner, names[i]) : ShardKey.anyField(owner, names[i]));
            owner = last(path).type();
        }
        return path;
    }

    private static RecordField last(List<RecordField> path) {
        return path.get(path.size() - 1);
    }

    private static JsonType present(JsonType type) {
        return type instanceof OptionalType optional ? optional.present() : type;
    }

    /** A text that is equal for equal keys. Empty if the event is of a later release, and lacks the field. */
    public Optional<String> of(byte[] event) {
        List<RecordField> known =
                isSealed ? paths.get(Json.tagOf(event)) : paths.firstEntry().getValue();
        List<RecordField> path = known == null ? paths.firstEntry().getValue() : known;
        byte @Nullable [] json = isSealed ? RawJson.fields(event).get(Json.tagOf(event)) : event;
        for (int i = 0; i < path.size() && json != null; i++) {
            RecordField field = path.get(i);
            json = RawJson.fields(json).get(field.name());
            if (json == null && known != null && !field.isRequired()) {
                json = field.fallbackJson();
            }
        }
        return Optional.ofNullable(json)
                .map(key -> Json.text(normalized(last(path).type(), key)));
    }

    /** Releases may write one value in different ways. One that cannot be read equals none that can. */
    private static byte[] normalized(JsonType type, byte[] json) {
        try {
            return type.encode(type.decode(json), Scope.CANONICAL);
        } catch (InvalidValueException ofLaterRelease) {
            return json;
        }
    }
}
