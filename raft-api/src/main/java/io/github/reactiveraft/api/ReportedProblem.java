package io.github.reactiveraft.api;

/**
 * A problem that a node or a host knows of, for meters. Its consequences are not listed apart from it. Immutable. Later
 * releases may add methods.
 */
public interface ReportedProblem {

    /** One of the codes in {@code docs/operate/troubleshooting.md}, such as {@code HEAP_LOW}. Releases may add some. */
    String code();

    /** {@code OUTAGE}, {@code ERROR} or {@code WARNING}, whichever is the worst among it and its consequences. */
    String severity();

    /** What is wrong, and what to do. The words may change with any release. */
    String sentence();
}
