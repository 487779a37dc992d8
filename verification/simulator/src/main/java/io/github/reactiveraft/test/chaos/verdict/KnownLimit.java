package io.github.reactiveraft.test.chaos.verdict;

/**
 * The named expectations: what the library is known not to do. A run that meets one is counted under its name, and does
 * not fail. Each has a narrow condition on the facts of the run, which the check that meets it tests.
 * {@code KnownLimitsTest} shows each of them, and so fails when one has been lifted and must be removed here.
 */
public enum KnownLimit {
    ;

    private final String reason;

    KnownLimit(String reason) {
        this.reason = reason;
    }

    /** Says what happens, and why. */
    public String reason() {
        return reason;
    }
}
