package io.github.reactiveraft.tables.internal.json;

import io.github.reactiveraft.tables.DurableConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The field by which a consumer orders its events. It is a name and not a function, so that it can be found in the
 * stored JSON of any event: also of one that waited before it was declared, and of one that this release cannot read.
 */
public final class OrderingKey {

    private final boolean isSealed;

    /** The fields that lead to the key, in one of the records that can be an event. */
    private final List<RecordField> path;

    /** Throws {@link IllegalArgumentException} unless each event has this field, with the same type. */
    OrderingKey(Class<?> eventType, String dottedNames) {
        isSealed = !eventType.isRecord();
        List<RecordType> events =
                TypeMapper.records(eventType).stream().map(TypeMapper::record).toList();
        path = pathIn(events.get(0), dottedNames);
        Map<String, String> types = new TreeMap<>();
        events.forEach(event -> types.put(
                event.name(), present(last(pathIn(event, dottedNames)).type()).name()));
        if (Set.copyOf(types.values()).size() > 1) {
            throw new IllegalArgumentException(
                    "'" + dottedNames + "' needs the same type in all events, but has " + types);
        }
    }

    /** Empty if the consumer declares none. Throws {@link IllegalArgumentException} if it is not valid. */
    public static Optional<OrderingKey> of(DurableConsumer<?> consumer) {
        try {
            return consumer.orderingKey().map(field -> new OrderingKey(consumer.eventType(), field));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    "The ordering key of the consumer " + consumer.name() + ": " + invalid.getMessage(), invalid);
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

    /**
     * A text that is equal for equal keys. It is empty if the JSON lacks the field. That need not mean its default: the
     * event may be older than the field, or of a later release.
     */
    public Optional<String> in(byte[] event) {
        byte @Nullable [] json = isSealed ? RawJson.fields(event).get(Json.tagOf(event)) : event;
        for (int i = 0; i < path.size() && json != null; i++) {
            json = RawJson.fields(json).get(path.get(i).name());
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
