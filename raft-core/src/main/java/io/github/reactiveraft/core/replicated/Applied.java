package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.Change;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of applying one entry.
 *
 * @param result of the command, if it was executed now or before
 * @param changes for watchers, if the command was executed now
 * @param session the number of the session that was opened, else 0
 * @param <R> results and change events
 */
public record Applied<R>(Kind kind, @Nullable R result, List<Change<R>> changes, long session) {

    public enum Kind {
        /** The entry had no effect. */
        NOTHING,
        /** The command was executed. */
        EXECUTED,
        /** The command had been executed before; {@code result} is the result it had then. */
        REPEATED,
        /** A session was opened; {@code session} is its number. */
        OPENED,
        /** The command was not executed, because its session has ended or never existed. */
        EXPIRED,
        /** The command was not executed, because its client has reported that it needs no answer to it any more. */
        FORGOTTEN
    }

    /** An outcome that opens no session. */
    public Applied(Kind kind, @Nullable R result, List<Change<R>> changes) {
        this(kind, result, changes, 0);
    }

    private static <R> Applied<R> of(Kind kind) {
        return new Applied<>(kind, null, List.of());
    }

    public static <R> Applied<R> nothing() {
        return of(Kind.NOTHING);
    }

    public static <R> Applied<R> executed(@Nullable R result, List<Change<R>> changes) {
        return new Applied<>(Kind.EXECUTED, result, changes);
    }

    /** The result is null if it was dropped meanwhile. */
    public static <R> Applied<R> repeated(@Nullable R result) {
        return new Applied<>(Kind.REPEATED, result, List.of());
    }

    /**
     * An opened session whose number is not told.
     *
     * @deprecated the number is no longer the entry's index: use {@link #opened(long)}
     */
    @Deprecated
    public static <R> Applied<R> opened() {
        return of(Kind.OPENED);
    }

    public static <R> Applied<R> opened(long session) {
        return new Applied<>(Kind.OPENED, null, List.of(), session);
    }

    public static <R> Applied<R> expired() {
        return of(Kind.EXPIRED);
    }

    public static <R> Applied<R> forgotten() {
        return of(Kind.FORGOTTEN);
    }
}
