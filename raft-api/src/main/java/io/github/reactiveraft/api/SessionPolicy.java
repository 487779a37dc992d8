package io.github.reactiveraft.api;

import java.time.Duration;

/**
 * How a node makes sure that a command is executed once (thesis §6.3). It opens a session in the replicated state,
 * numbers its commands, and sends a command again if the answer is lost; replicas then recognise the number.
 *
 * @param isExactlyOnce whether to use sessions; without them, a command whose answer was lost is not sent again
 * @param timeout how long a session may go without a command, in log time, before it ends and its stored results are
 *     deleted; 1 second to 365 days, default 1 hour. The leader's value applies. Raise it for clients that are cut off
 *     for longer
 * @param patience the request timeout: how long a command or read is tried, 0 to 1 hour, default 10 seconds. Without a
 *     leader, as after a start, it waits for one, and then fails with {@link RaftException.Unavailable}. If the answer
 *     to a command is lost, the node asks for it again in the time that is left, and then fails with
 *     {@link RaftException.OutcomeUnknown}
 */
public record SessionPolicy(boolean isExactlyOnce, Duration timeout, Duration patience) {

    private static final SessionPolicy DEFAULTS = new SessionPolicy(true, Duration.ofHours(1), Duration.ofSeconds(10));

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException with the option's name, its value and its range
     */
    public SessionPolicy {
        check("timeout", timeout, Duration.ofSeconds(1), Duration.ofDays(365));
        check("patience", patience, Duration.ZERO, Duration.ofHours(1));
    }

    /**
     * Returns the default policy, which uses sessions with a timeout of 1 hour, and a request timeout of 10 seconds.
     */
    public static SessionPolicy defaults() {
        return DEFAULTS;
    }

    /**
     * Returns a policy without sessions: a command whose answer is lost fails with {@link RaftException.OutcomeUnknown}
     * at once, and may be executed twice if it is submitted again. Use it only for commands where that does no harm.
     */
    public static SessionPolicy unsafeNone() {
        return new SessionPolicy(false, DEFAULTS.timeout, DEFAULTS.patience);
    }

    /** Returns how long a command or read is tried before it fails. This is the same value as {@link #patience}. */
    public Duration requestTimeout() {
        return patience;
    }

    /** Returns a copy with another {@link #timeout}. */
    public SessionPolicy withTimeout(Duration newTimeout) {
        return new SessionPolicy(isExactlyOnce, newTimeout, patience);
    }

    /** Returns a copy in which a command or read is tried for this long; {@link #requestTimeout} returns it. */
    public SessionPolicy withRequestTimeout(Duration requestTimeout) {
        return new SessionPolicy(isExactlyOnce, timeout, requestTimeout);
    }

    /**
     * Returns a copy with another request timeout.
     *
     * @deprecated Use {@link #withRequestTimeout}.
     */
    @Deprecated(since = "0.3")
    @SuppressWarnings("InlineMeSuggester")
    public SessionPolicy withPatience(Duration requestTimeout) {
        return withRequestTimeout(requestTimeout);
    }

    private static void check(String name, Duration value, Duration least, Duration most) {
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(name + " takes " + least + " to " + most + ", but is " + value);
        }
    }
}
