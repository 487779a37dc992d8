package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.time.Duration;

/** The limits of the recipes. They are constants because all replicas must refuse the same commands. */
final class Limits {

    /** For names, keys and owners. */
    static final int TEXT_LENGTH = 1024;

    static final int VALUE_BYTES = 1 << 20;

    /** For what a leader or a service instance says about itself. */
    static final int NOTE_BYTES = 4096;

    static final int CLAIMS_PER_SESSION = 65_536;

    /** The end of a session removes all its ephemeral keys in one command. */
    static final int KEYS_PER_SESSION = 10_000;

    static final int TRANSACTION_STEPS = 1_000;
    static final int TRANSACTION_BYTES = 4 << 20;
    static final int PAGE_ENTRIES = 1_000;

    /** For what a client says about itself. */
    static final int DESCRIPTION_LENGTH = 256;

    static final Duration LONGEST_TIME = Duration.ofDays(3_650);
    static final Duration SHORTEST_SESSION = Duration.ofMillis(500);
    static final Duration LONGEST_SESSION = Duration.ofDays(1);

    /** Room for the kind in front of a name, as in {@code lock/orders}. */
    private static final int PREFIX_LENGTH = 16;

    private Limits() {}

    static void check(String what, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " must be " + least + " to " + most + ", but is " + value);
        }
    }

    /** Checks a duration, and rounds it up to milliseconds. */
    static long millis(String what, Duration value, Duration least, Duration most) {
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(what + " must be " + least + " to " + most + ", but is " + value);
        }
        return value.plusNanos(999_999).toMillis();
    }

    static long millis(String what, Duration value) {
        return millis(what, value, Duration.ZERO, LONGEST_TIME);
    }

    static void checkMillis(long millis) {
        check("A time in milliseconds", millis, 0, LONGEST_TIME.toMillis());
    }

    /** Checks a text of the application. Half a surrogate pair has no encoding, so two such texts would become one. */
    static void checkText(String text) {
        check("The length of a name, key or owner", text.length(), 0, TEXT_LENGTH);
        if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw new IllegalArgumentException(
                    "'" + LogSanitizer.printable(text) + "' is not valid Unicode: it has half a surrogate pair");
        }
    }

    /** Checks a name with its prefix. */
    static void checkName(String name) {
        check("The length of a name", name.length(), 0, PREFIX_LENGTH + TEXT_LENGTH);
    }
}
