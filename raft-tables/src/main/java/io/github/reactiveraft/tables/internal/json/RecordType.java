package io.github.reactiveraft.tables.internal.json;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** A record, as a JSON object. Its fields are written in the order of their names, so a release may reorder them. */
public final class RecordType extends JsonType {

    private final Class<?> type;
    private final MethodHandle constructor;

    /** In the order of the constructor. The mapper adds them later, because a record may contain its own type. */
    private final List<RecordField> fields = new ArrayList<>();

    private final Map<String, Integer> positions = new HashMap<>();
    private RecordField[] sorted = {};

    /** @param constructor takes an Object[], and returns an Object */
    RecordType(String name, Class<?> type, MethodHandle constructor) {
        super(name);
        this.type = type;
        this.constructor = constructor;
    }

    void add(RecordField field) {
        Names.putOnce(positions, field.name(), fields.size(), "fields of " + name());
        fields.add(field);
        sorted = fields.stream().sorted(Comparator.comparing(RecordField::name)).toArray(RecordField[]::new);
    }

    public Class<?> javaType() {
        return type;
    }

    List<RecordField> fields() {
        return fields;
    }

    /** Finds a field by its name in Java, or by its stored name. */
    Optional<RecordField> field(String name) {
        List<String> javaNames = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        int position = javaNames.contains(name) ? javaNames.indexOf(name) : positions.getOrDefault(name, -1);
        return position < 0 ? Optional.empty() : Optional.of(fields.get(position));
    }

    @Override
    void writeValue(Object value, JsonGenerator out, Scope scope) {
        Object record = type.cast(value);
        out.writeStartObject();
        for (RecordField field : sorted) {
            try {
                field.write(record, out, scope);
            } catch (InvalidValueException invalid) {
                throw invalid.within("." + field.name());
            }
        }
        out.writeEndObject();
    }

    @Override
    Object readValue(JsonParser in, Scope scope) {
        if (!in.hasToken(JsonToken.START_OBJECT)) {
            throw Json.expected("an object", in);
        }
        @Nullable Object[] values = new Object[fields.size()];
        boolean[] isSeen = new boolean[values.length];
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            in.nextToken();
            Integer position = positions.get(name);
            if (position == null || scope.skips(fields.get(position).element())) {
                skipUnknown(name, in, scope);
            } else if (isSeen[position]) {
                throw new InvalidValueException("the field '" + name + "' occurs twice");
            } else {
                isSeen[position] = true;
                values[position] = read(fields.get(position), in, scope);
            }
        }
        for (int i = 0; i < values.length; i++) {
            values[i] = values[i] == null ? missing(fields.get(i), scope) : values[i];
        }
        Object record = construct(values);
        for (int i = 0; i < values.length && scope.form() == Scope.Form.REPLICATED; i++) {
            RecordField field = fields.get(i);
            if (isSeen[i] && field.isDefault(field.valueOf(record))) {
                throw new InvalidValueException("leave the field out if it is null or has its default")
                        .within("." + field.name());
            }
        }
        return record;
    }

    @Override
    boolean writePlain(Object value, PlainWriter out) {
        Object record = type.cast(value);
        if (!out.open('{')) {
            return false;
        }
        for (RecordField field : sorted) {
            if (!field.writePlain(record, out)) {
                return false;
            }
        }
        out.close('}');
        return true;
    }

    @Override
    @Nullable
    Object readPlain(PlainReader in) {
        if (!in.open('{')) {
            return null;
        }
        @Nullable Object[] values = new Object[sorted.length];
        for (RecordField field : sorted) {
            boolean isPresent = in.field(field.label());
            Object value = isPresent ? field.type().readPlain(in) : field.fallback();
            if (value == null && (isPresent || field.isRequired())) {
                return null;
            }
            values[field.position()] = value;
        }
        return in.close('}') ? construct(values) : null;
    }

    private void skipUnknown(String name, JsonParser in, Scope scope) {
        if (scope.isStrict() && !scope.hides(name() + "." + name)) {
            throw new InvalidValueException("there is no field " + InvalidValueException.quoted(name) + ", only "
                    + fields.stream().map(RecordField::name).toList());
        }
        in.skipChildren();
    }

    private static @Nullable Object read(RecordField field, JsonParser in, Scope scope) {
        try {
            scope.require(field.element());
            return in.hasToken(JsonToken.VALUE_NULL) ? null : field.type().read(in, scope.within(field.element()));
        } catch (InvalidValueException invalid) {
            throw invalid.within("." + field.name());
        }
    }

    private @Nullable Object missing(RecordField field, Scope scope) {
        if (field.isOptionalIn(scope)) {
            return field.fallback();
        }
        if (scope.form() == Scope.Form.WEB && scope.hides(field.element())) {
            // Null or zero, as from Jackson. The application sets it.
            return Array.get(Array.newInstance(type.getRecordComponents()[field.position()].getType(), 1), 0);
        }
        throw field.isRequired()
                ? new InvalidValueException("the field is missing").within("." + field.name())
                : InvalidValueException.notInForce(field.element() + Elements.DEFAULT);
    }

    Object construct(@Nullable Object[] values) {
        try {
            return (Object) constructor.invokeExact(values);
        } catch (Error fatal) {
            throw fatal;
        } catch (Throwable thrown) {
            String why = thrown.getMessage() == null ? "the constructor threw " + thrown : thrown.getMessage();
            throw new InvalidValueException(InvalidValueException.Kind.USER_CODE, why, thrown);
        }
    }

    @Override
    public void describe(Elements elements) {
        if (elements.addType(name(), type, "record")) {
            fields.forEach(field -> field.describe(elements));
        }
    }
}
