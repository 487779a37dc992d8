package io.github.reactiveraft.tables;

import org.jspecify.annotations.Nullable;

/**
 * A handler has thrown something other than a {@link Refusal}, which is a bug in the service. The command was rolled
 * back, and the cluster goes on. The member that ran the handler logs the stack trace: for a command, that is the
 * leader.
 */
public final class HandlerException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public HandlerException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
