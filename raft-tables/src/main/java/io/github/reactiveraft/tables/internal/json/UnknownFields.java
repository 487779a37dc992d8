package io.github.reactiveraft.tables.internal.json;

import java.util.Arrays;
import java.util.Objects;
import java.util.SortedMap;

/** Keeps the fields that a later release has stored in a row when an earlier one replaces that row. */
public final class UnknownFields {

    private UnknownFields() {}

    /**
     * The new JSON, with those fields of the old one that the type does not have.
     *
     * @param known strict, and hides the fields that nobody needs any more
     * @throws InvalidValueException if it is not clear where such a field belongs
     */
    public static byte[] carryOver(JsonType type, byte[] old, byte[] next, Scope known) {
        if (type instanceof TextualType || RawJson.isNull(old) || RawJson.isNull(next)) {
            return next;
        }
        if (type instanceof OptionalType optional) {
            return carryOver(optional.present(), old, next, known);
        }
        if (type instanceof RecordType record) {
            return inRecord(record, old, next, known);
        }
        if (type instanceof SealedType sealed && Json.tagOf(old).equals(Json.tagOf(next))) {
            String name = Json.tagOf(next);
            return Json.tagged(name, inRecord(sealed.subtype(name), inner(old, name), inner(next, name), known));
        }
        return asWhole(type, old, next, known);
    }

    private static byte[] inner(byte[] tagged, String name) {
        return Objects.requireNonNull(RawJson.fields(tagged).get(name));
    }

    private static byte[] inRecord(RecordType record, byte[] old, byte[] next, Scope known) {
        SortedMap<String, byte[]> former = RawJson.fields(old);
        SortedMap<String, byte[]> merged = RawJson.fields(next);
        for (RecordField field : record.fields()) {
            byte[] before = former.remove(field.name());
            if (before != null) {
                merged.computeIfPresent(field.name(), (name, now) -> carryOver(field.type(), before, now, known));
            }
        }
        former.keySet().removeIf(name -> known.hides(record.name() + "." + name));
        merged.putAll(former);
        return RawJson.object(merged);
    }

    /** The elements of a collection have no identity, and another subtype has no place for the fields. */
    private static byte[] asWhole(JsonType type, byte[] old, byte[] next, Scope known) {
        try {
            type.decode(old, known);
            return next;
        } catch (InvalidValueException unknown) {
            if (Arrays.equals(type.encode(type.decode(old), Scope.LENIENT), next)) {
                return old;
            }
            throw new InvalidValueException(
                    InvalidValueException.Kind.MALFORMED,
                    "this release cannot change a " + type.name() + " without losing what a later release has stored"
                            + " in it: deploy that release again",
                    unknown);
        }
    }
}
