package io.github.reactiveraft.tables.internal.json;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which parts of this release's types a value may use. A member accepts only commands that every member could read, and
 * writes nothing that is retired.
 *
 * @param hidden the schema elements that this release has, but the schema in force does not
 * @param isStrict whether a reader refuses unknown and hidden fields; otherwise it skips them
 * @param hiddenWithin for some fields, what else is hidden in their values: elements, and keys of maps in brackets
 * @param shown null unless the value is written for a browser
 */
public record Scope(
        Set<String> hidden,
        boolean isStrict,
        Form form,
        Map<String, Set<String>> hiddenWithin,
        @Nullable Shown shown) {

    /** Who else reads or writes the JSON. */
    public enum Form {
        /** Members at command version 1, which may be able to read only what they would write. */
        EXACT,
        /** Any program. */
        ANY,
        /**
         * Replicas of a record machine. A field with its default must be left out, because an earlier release may not
         * know it. Maps and sets are read as {@link FrozenMap}s and {@link FrozenSet}s.
         */
        REPLICATED,
        /**
         * Browsers. They get defaults too, and large numbers as strings. What they send for hidden fields is dropped.
         */
        WEB
    }

    static final Scope EXACT = new Scope(Set.of(), false, Form.EXACT, Map.of());

    /** For stored data and results, which may have fields of other releases. */
    public static final Scope LENIENT = new Scope(Set.of(), false);

    /** For requests, in which an unknown field is a mistake. */
    public static final Scope STRICT = new Scope(Set.of(), true);

    /** For a hash of a value, which must not depend on how a version of Jackson writes floating-point numbers. */
    public static final Scope CANONICAL = new Scope(Set.of(Scope.DECIMAL_FLOATS), false);

    /** A scope that hides this name writes floating-point numbers in hexadecimal, which every reader accepts. */
    public static final String DECIMAL_FLOATS = "decimal floating point";

    public Scope(Set<String> hidden, boolean isStrict) {
        this(hidden, isStrict, Form.ANY, Map.of());
    }

    public Scope(Set<String> hidden, boolean isStrict, Form form, Map<String, Set<String>> hiddenWithin) {
        this(hidden, isStrict, form, hiddenWithin, null);
    }

    public Scope showing(@Nullable Shown other) {
        return shown == null && other == null ? this : new Scope(hidden, isStrict, form, hiddenWithin, other);
    }

    /** The scope for a part of the value; null if that is not {@link Shown}. */
    @Nullable
    Scope forPart(Object whole, Object part) {
        Shown inner = shown == null ? null : shown.part(whole, part);
        return shown != null && inner == null ? null : showing(inner);
    }

    public Scope in(Form other) {
        return new Scope(hidden, isStrict, other, hiddenWithin);
    }

    /** The scope for the value of a field. */
    Scope within(String field) {
        Set<String> more = hiddenWithin.isEmpty() ? null : hiddenWithin.get(field);
        return more == null
                ? this
                : new Scope(
                        Stream.concat(hidden.stream(), more.stream()).collect(Collectors.toUnmodifiableSet()),
                        isStrict,
                        form,
                        hiddenWithin,
                        shown);
    }

    boolean hidesNothing() {
        return hidden.isEmpty() && hiddenWithin.isEmpty();
    }

    boolean allowsPlainReading() {
        return hidesNothing() && form != Form.REPLICATED;
    }

    boolean hidesKey(String key) {
        return form == Form.WEB && hides("[" + key + "]");
    }

    /** Whether a reader passes over a field. */
    boolean skips(String element) {
        return (!isStrict || form == Form.WEB) && hides(element);
    }

    public boolean hides(String element) {
        return !hidden.isEmpty() && hidden.contains(element);
    }

    /** Throws if the element is hidden. */
    public void require(String element) {
        if (hides(element)) {
            throw InvalidValueException.notInForce(element);
        }
    }
}
