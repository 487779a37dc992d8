package io.github.reactiveraft.api;

import java.time.Instant;
import java.util.Objects;

/**
 * A command that a state machine wants at a certain time, see {@link StateMachine#nextWakeup}.
 *
 * @param at by the log's time, see {@link ApplyContext#timestamp}
 * @param command does what is due by its own timestamp, which may be nothing
 * @param <C> commands
 */
public record Wakeup<C>(Instant at, C command) {

    /** Checks that both are there. */
    public Wakeup {
        Objects.requireNonNull(at, "at");
        Objects.requireNonNull(command, "command");
    }
}
