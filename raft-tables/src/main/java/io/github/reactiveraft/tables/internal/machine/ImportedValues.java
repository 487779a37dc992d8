package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.RawJson;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.StoredTypes;
import io.github.reactiveraft.tables.internal.json.UnknownFields;
import io.github.reactiveraft.tables.internal.schema.Binding;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values of an import, and compares them with stored ones. An export may have fields that are retired by now,
 * and after a rollback also those of a later release. Only that release could check a new value for one of its fields,
 * so such a field must have its default, or the value that the row already has.
 */
final class ImportedValues {

    private final ServiceState state;
    private final Binding binding;
    private final JsonType type;
    private final StoredTypes described;

    /**
     * A value that may be stored.
     *
     * @param json what would be stored
     * @param keepsLaterFields whether the JSON has taken over the fields of a later release from the row that it
     *     replaces
     */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Value(Object object, byte[] json, boolean keepsLaterFields) {}

    ImportedValues(ServiceState state, JsonType type) {
        this.state = state;
        this.binding = state.binding();
        this.type = type;
        this.described =
                new StoredTypes(binding.schema().stored(), binding.schema().retired());
    }

    /** Throws {@link InvalidValueException}. */
    Value read(byte[] given, @Nullable StoredRow old) {
        try {
            Object object = type.decode(given, state.scope());
            return new Value(object, type.encode(object, state.scope()), false);
        } catch (InvalidValueException invalid) {
            if (invalid.kind() == InvalidValueException.Kind.USER_CODE
                    || (!binding.hasUnknown() && binding.schema().retired().isEmpty())) {
                throw invalid;
            }
            return withOtherFields(given, old, invalid);
        }
    }

    private Value withOtherFields(byte[] given, @Nullable StoredRow old, InvalidValueException invalid) {
        Object object = type.decode(given, binding.stored());
        byte[] own = type.encode(object, state.scope());
        byte[] wanted = complete(withUnknownOf(given, own));
        if (Arrays.equals(wanted, complete(own))) {
            return new Value(object, own, false);
        }
        byte[] kept = old == null ? own : withUnknownOf(old.value(), own);
        if (Arrays.equals(wanted, complete(kept))) {
            return new Value(object, kept, true);
        }
        throw binding.hasUnknown()
                ? new InvalidValueException(invalid.getMessage()
                        + ". To set a field of a release that was rolled back, deploy that again; or else leave it out")
                : invalid;
    }

    /** The names of the fields in which a handler of any release would see a difference. */
    List<String> differences(StoredRow row, Value value) {
        if (Arrays.equals(row.value(), value.json())) {
            return List.of();
        }
        byte[] stored = complete(asWrittenNow(row.value()));
        byte[] imported = complete(value.json());
        if (!(type instanceof RecordType)) {
            return Arrays.equals(stored, imported) ? List.of() : List.of("its value");
        }
        Map<String, byte[]> old = RawJson.fields(stored);
        Map<String, byte[]> next = RawJson.fields(imported);
        return Stream.concat(old.keySet().stream(), next.keySet().stream())
                .distinct()
                .filter(name -> !Arrays.equals(old.get(name), next.get(name)))
                .toList();
    }

    /** A stored value as this release would write it. An unreadable one stays as it is, so an import can replace it. */
    private byte[] asWrittenNow(byte[] stored) {
        try {
            return withUnknownOf(stored, type.encode(type.decode(stored, binding.stored()), state.scope()));
        } catch (InvalidValueException unreadable) {
            return stored;
        }
    }

    private byte[] withUnknownOf(byte[] source, byte[] own) {
        return UnknownFields.carryOver(type, source, own, binding.known());
    }

    private byte[] complete(byte[] json) {
        return described.complete(type.name(), json).orElse(json);
    }
}
