package io.github.reactiveraft.api.internal;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells that a log is that of another kind of state machine, where no single entry can. The leader execution of a
 * service implements this.
 */
public interface DataCheck {

    /**
     * Why the entries so far are not this state machine's own; from any thread. A later entry may change that. So the
     * node takes no snapshot meanwhile, and stops if this still holds when it has applied the whole log.
     */
    Optional<String> foreignData();

    /** The object itself if it has this method, and otherwise a check that finds nothing. */
    static DataCheck of(@Nullable Object execution) {
        return execution instanceof DataCheck own ? own : Optional::empty;
    }
}
