package io.github.reactiveraft.test.search;

/** A safety property does not hold. The message begins with the property's name. */
final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1;

    Violation(String property, String detail) {
        super(property + ": " + detail);
    }
}
