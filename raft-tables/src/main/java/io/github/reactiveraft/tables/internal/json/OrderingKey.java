package io.github.reactiveraft.tables.internal.json;

import io.github.reactiveraft.tables.DurableConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The field by which a consumer orders its events. It is a name and not a function, so that it can be found in the
 * stored JSON of any event: also of one that waited before it was declared, and of one that this release cannot read.
 */
public final class OrderingKey {

    private static final Logger LOG = LoggerFactory.getLogger(OrderingKey.class);

    private final boolean isSealed;

    /** The fields that lead to the key, in one of the records that can be an event. */
    private final List<RecordField> path;

    /** The field of the key in each of those records, by its name. */
    private final Map<String, RecordField> fields = new TreeMap<>();

    /** Throws {@link IllegalArgumentException} unless each event has this field, with the same type. */
    OrderingKey(Class<?> eventType, String dottedNames) {
        isSealed = !eventType.isRecord();
        List<RecordType> events =
                TypeMapper.records(eventType).stream().map(TypeMapper::record).toList();
        path = pathIn(events.get(0), dottedNames);
        events.forEach(event -> fields.put(event.name(), last(pathIn(event, dottedNames))));
        Map<String, String> types = new TreeMap<>();
        fields.forEach((event, field) -> types.put(event, present(field.type()).name()));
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

    /** Warns if the consumer's key can be empty, and it has not chosen what that means. */
    public static void warnWithoutChoice(DurableConsumer<?> consumer) {
        if (consumer.isEmptyKeyOrdinary().isEmpty()
                && of(consumer).filter(OrderingKey::canBeEmpty).isPresent()) {
            LOG.warn(
                    "consumer={} has the ordering key '{}', which can be empty or have its default. Such an event waits for all earlier ones, and holds up all later ones. Choose emptyKeyIsOrdinary() or emptyKeyIsBarrier()",
                    consumer.name(),
                    consumer.orderingKey().orElseThrow());
        }
    }

    private boolean canBeEmpty() {
        return fields.values().stream().anyMatch(field -> !field.isRequired());
    }

    private static List<RecordField> pathIn(RecordType event, String dottedNames) {
        List<RecordField> path = new ArrayList<>();
        JsonType owner = event;
        String[] names = dottedNames.split("\\.", -1);
        for (int i = 0; i < names.length; i++) {
            // Only the last field of the path may be optional or have a default.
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
     * An event's ordering key, as a text that is equal for equal keys. It is empty if the JSON lacks the field. That
     * need not mean the field's default: the event may be older than the field, or come from a later release.
     */
    public Optional<String> in(byte[] event) {
        byte @Nullable [] json = isSealed ? RawJson.fields(event).get(Json.tagOf(event)) : event;
        for (int i = 0; i < path.size() && json != null; i++) {
            json = RawJson.fields(json).get(path.get(i).name());
        }
        return Optional.ofNullable(json)
                .map(key -> Json.text(normalized(last(path).type(), key)));
    }

    /** The key of an event that lacks the field: the default, in the same text as if an event had written it out. */
    public String defaultIn(byte[] event) {
        RecordField field = isSealed ? fields.getOrDefault(Json.tagOf(event), last(path)) : last(path);
        return Json.text(normalized(last(path).type(), field.fallbackJson()));
    }

    /** Gives a value one spelling, as releases may write it differently. An unreadable value stays as it is. */
    private static byte[] normalized(JsonType type, byte[] json) {
        try {
            return type.encode(type.decode(json), Scope.CANONICAL);
        } catch (InvalidValueException ofLaterRelease) {
            return json;
        }
    }
}
