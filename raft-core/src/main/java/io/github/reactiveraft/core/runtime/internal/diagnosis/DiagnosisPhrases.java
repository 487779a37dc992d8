package io.github.reactiveraft.core.runtime.internal.diagnosis;

import java.time.Duration;
import java.util.List;

/** Parts of sentences. */
final class DiagnosisPhrases {

    private DiagnosisPhrases() {}

    /**
     * The message of the innermost cause, which is the operating system's, without the system call that Netty names.
     */
    static String message(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = cause.getMessage();
        return message == null || message.isEmpty()
                ? cause.toString()
                : message.replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "");
    }

    /** With one unit, rounded down: 600 ms, 12 s, 5 min, 3 h, 2 days. */
    static String duration(Duration duration) {
        if (duration.toSeconds() < 1) {
            return duration.toMillis() + " ms";
        }
        if (duration.toMinutes() < 2) {
            return duration.toSeconds() + " s";
        }
        return duration.toHours() < 2
                ? duration.toMinutes() + " min"
                : duration.toDays() < 2 ? duration.toHours() + " h" : duration.toDays() + " days";
    }

    /** As in: n1, n2 and n3. */
    static String list(List<?> words) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < words.size(); i++) {
            text.append(i == 0 ? "" : i == words.size() - 1 ? " and " : ", ").append(words.get(i));
        }
        return text.toString();
    }
}
