package io.github.reactiveraft.examples.members;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The program cannot start. The message is one line for the user. */
public final class StartFailure extends RuntimeException {

    public StartFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** The address is in use or not allowed. */
    public static StartFailure cannotListen(String purpose, Address address, Throwable cause) {
        Throwable root = cause;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String reason = Objects.requireNonNullElse(root.getMessage(), root.toString());
        // Errors of native sockets begin with the system call and its number, and end with the reason.
        String words = reason.substring(reason.lastIndexOf(": ") + 1).strip();
        return new StartFailure("Cannot listen for " + purpose + " on " + address + ": " + words, cause);
    }
}
