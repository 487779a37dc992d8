package io.github.reactiveraft.tables.internal.json;

import java.util.Set;

/**
 * Which parts of this release's types a value may use. A member accepts only commands that every member could read, and
 * writes nothing that is retired.
 *
 * @param hidden the schema elements that this release has, but the schema in force does not
 * @param isStrict whether a reader refuses unknown and hidden fields; otherwise it skips them
 */
public record Scope(Set<String> hidden, boolean isStrict) {

    /** For stored data and results, which may have fields of other releases. */
    public static final Scope LENIENT = new Scope(Set.of(), false);

    /** For requests, in which an unknown field is a mistake. */
    public static final Scope STRICT = new Scope(Set.of(), true);

    /** For a hash of a value, which must not depend on how a version of Jackson writes floating-point numbers. */
    public static final Scope CANONICAL = new Scope(Set.of("decimal floating point"), false);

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
