package io.github.reactiveraft.tables.internal.json;

import org.jspecify.annotations.Nullable;

/** A value cannot be written, or JSON does not fit its type. The message begins with the path to the place. */
public final class InvalidValueException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** Texts from clients are cut to this many chars in messages. */
    private static final int QUOTED_CHARS = 60;

    private final Kind kind;
    private final String problem;
    private String path = "";
    private boolean isBeyondLimit;

    /** What is at fault. */
    public enum Kind {
        /** The JSON or the value, in any release. */
        MALFORMED,
        /** A record's constructor or accessor has thrown. */
        USER_CODE,
        /** This release knows a field, constant or subtype that the schema in force does not have. */
        NOT_IN_FORCE
    }

    public InvalidValueException(String problem) {
        this(Kind.MALFORMED, problem, null);
    }

    InvalidValueException(Kind kind, String problem, @Nullable Throwable cause) {
        super(problem, cause);
        this.kind = kind;
        this.problem = problem;
    }

    static InvalidValueException notInForce(String element) {
        return new InvalidValueException(Kind.NOT_IN_FORCE, "'" + element + "' is not in the cluster's schema", null);
    }

    /** Marks a well-formed value that the mapping cannot hold, such as a key that is too long, and returns this. */
    InvalidValueException beyondLimit() {
        isBeyondLimit = true;
        return this;
    }

    /** Whether a caller's input can cause this in correct code. */
    public boolean isBeyondLimit() {
        return isBeyondLimit;
    }

    /** The text in quotes, cut if it is long, and without control characters. */
    public static String quoted(String text) {
        String start = text.length() > QUOTED_CHARS ? text.substring(0, QUOTED_CHARS) + "..." : text;
        return "'" + start.replaceAll("\\p{Cntrl}", "?") + "'";
    }

    /** Adds a step to the front of the path, and returns this exception. */
    public InvalidValueException within(String step) {
        path = step + path;
        return this;
    }

    /** The way to the place, such as {@code Seat.extras[2]}. */
    public String path() {
        return path;
    }

    /** The message without the path. */
    public String problem() {
        return problem;
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return path.isEmpty() ? problem : path + ": " + problem;
    }
}
