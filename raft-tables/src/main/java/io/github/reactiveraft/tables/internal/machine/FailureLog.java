package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.HandlerException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs what handlers throw. A stack trace for each failure would let one bad client fill the disks. For any thread. */
public final class FailureLog {

    private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);
    private static final int NAMED_ROWS = 20;
    private static final int MAX_CAUSES = 16;
    private static final long QUIET_MILLIS = 10_000;

    /** By handler and class of exception, in log time. */
    private final Map<String, Long> warnedAt = new ConcurrentHashMap<>();

    private BiConsumer<String, RuntimeException> listener = (handler, thrown) -> {};

    void alsoTell(BiConsumer<String, RuntimeException> listener) {
        this.listener = listener;
    }

    /** An {@link Error} of a handler is a failure like any other. */
    static RuntimeException unchecked(Throwable thrown) {
        return thrown instanceof RuntimeException exception
                ? exception
                : new HandlerException(describe(thrown), thrown);
    }

    /** The methods of an exception are code of the user too, and may throw. */
    static String describe(Throwable thrown) {
        try {
            return String.valueOf(thrown instanceof HandlerException ? thrown.getMessage() : thrown.toString());
        } catch (Throwable indescribable) {
            return thrown.getClass().getName();
        }
    }

    /** A copy that a logger can print, whatever the methods of the original do and however many causes it has. */
    private static Throwable inert(Throwable thrown, int causeCount) {
        try {
            Throwable cause = causeCount == 0 ? null : thrown.getCause();
            Throwable copy =
                    new HandlerException(describe(thrown), cause == null ? null : inert(cause, causeCount - 1));
            copy.setStackTrace(thrown.getStackTrace());
            return copy;
        } catch (Throwable indescribable) {
            return new HandlerException(describe(thrown), null);
        }
    }

    /** Warns of the first rows; {@link #migrated} tells how many there were. */
    public void failedRow(String migration, String key, ServiceState state, RuntimeException thrown) {
        listener.accept(migration + " of the key " + key, thrown);
        LOG.atLevel(state.migrating().failedCount() < NAMED_ROWS ? Level.WARN : Level.DEBUG)
                .setCause(inert(thrown, MAX_CAUSES))
                .log(
                        "service={} index={} the {} has failed for the key {}, whose row stays as it is",
                        state.definition().logName(),
                        state.position().index(),
                        migration,
                        key);
    }

    public void migrated(String migration, ServiceState state) {
        long failedCount = state.migrating().failedCount();
        LOG.atLevel(failedCount == 0 ? Level.INFO : Level.WARN)
                .log(
                        "service={} index={} the migration {} is over, and has failed for {} rows",
                        state.definition().logName(),
                        state.position().index(),
                        migration,
                        failedCount);
    }

    public void failed(String handler, ServiceState state, RuntimeException thrown) {
        listener.accept(handler, thrown);
        ServiceState.Position position = state.position();
        String kind = handler + " " + thrown.getClass().getName();
        Long last = warnedAt.get(kind);
        boolean isNews = last == null || position.time() - last >= QUIET_MILLIS;
        if (isNews) {
            warnedAt.put(kind, position.time());
        }
        LOG.atLevel(isNews ? Level.WARN : Level.DEBUG)
                .setCause(inert(thrown, MAX_CAUSES))
                .log(
                        "service={} index={} the {} has failed, and has changed nothing",
                        state.definition().logName(),
                        position.index(),
                        handler);
    }
}
