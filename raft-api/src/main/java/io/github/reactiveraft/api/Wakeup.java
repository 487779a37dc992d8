package io.github.reactiveraft.api;

import java.time.Instant;
import java.util.Objects;

/**
 * A command that the leader is to submit at a certain time; see {@link StateMachine#nextWakeup}.
 *
 * @param at when to submit the command, in log time; see {@link ApplyContext#timestamp}
 * @param command the command; applying it must do only what is due at its timestamp, which may be nothing
 * @param <C> commands
 */
public record Wakeup<C>(Instant at, C command) {

    /** Checks that neither value is null. */
    public Wakeup {
        Objects.requireNonNull(at, "at");
        Objects.requireNonNull(command, "command");
    }
}
