package io.github.reactiveraft.tables.internal.json;

import java.lang.invoke.MethodHandle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * A component of a record.
 *
 * @param label its name as a JSON string, with a colon
 * @param position among the parameters of the constructor
 * @param element its name in the schema, such as {@code Seat.price}
 * @param isRequired whether the JSON must have it
 * @param fallback its value if the JSON does not have it
 * @param accessor takes the record, and returns an Object
 */
@SuppressWarnings("ArrayRecordComponent") // Fields are never compared.
record RecordField(
        String name,
        byte[] label,
        int position,
        String element,
        JsonType type,
        boolean isRequired,
        @Nullable Object fallback,
        MethodHandle accessor) {

    @Nullable
    Object valueOf(Object record) {
        try {
            return (Object) accessor.invokeExact(record);
        } catch (Error fatal) {
            throw fatal;
        } catch (Throwable thrown) {
            throw new InvalidValueException(
                    InvalidValueException.Kind.USER_CODE, "the accessor threw " + thrown, thrown);
        }
    }

    /** Whether a missing field would be read as this value. */
    boolean isDefault(@Nullable Object value) {
        return !isRequired && (value == null || Objects.deepEquals(value, fallback));
    }

    /** Whether the field may be missing under the schema in force. */
    boolean isOptionalIn(Scope scope) {
        return !isRequired
                && (scope.hidden().isEmpty() || scope.hides(element) || !scope.hides(element + Elements.DEFAULT));
    }

    /** Leaves the field out if it has its default. So a record gives the same bytes as before the field was added. */
    void write(Object record, JsonGenerator out, Scope scope) {
        if (scope.hides(element)) {
            return;
        }
        Object value = valueOf(record);
        boolean isAbsent = value == null || Objects.equals(type.absent(), value);
        if (isOptionalIn(scope)
                && (isAbsent || (scope.form() != Scope.Form.WEB && Objects.deepEquals(value, fallback)))) {
            return;
        }
        if (isAbsent && !isRequired) {
            throw InvalidValueException.notInForce(element + Elements.DEFAULT);
        }
        Scope inner = scope.forPart(record, position);
        if (inner != null) {
            out.writeName(name);
            type.write(value, out, inner.within(element));
        }
    }

    /** See {@link JsonType#writePlain}. */
    boolean writePlain(Object record, PlainWriter out) {
        Object value = valueOf(record);
        if (value == null || (!isRequired && Objects.deepEquals(value, fallback))) {
            return !isRequired;
        }
        out.separate();
        out.put(label);
        return type.writePlain(value, out);
    }

    byte[] fallbackJson() {
        return fallback == null ? Json.utf8("null") : type.encode(fallback, Scope.LENIENT);
    }

    void describe(Elements elements) {
        // A required field and an Optional of the same type differ only in the second element.
        JsonType present = type instanceof OptionalType optional ? optional.present() : type;
        if (elements.add(element, present.name())) {
            present.describe(elements);
            if (!isRequired) {
                elements.add(element + Elements.DEFAULT, Json.text(fallbackJson()));
            }
        }
    }
}
