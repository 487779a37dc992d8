package io.github.reactiveraft.transport.rsocket.internal.connection;

import java.time.Duration;
import java.util.SplittableRandom;

/**
 * The pause after a peer could not be reached. It doubles from one failure to the next, up to a limit. Each pause is
 * random, between half and all of that, so that peers which lost each other at once do not retry in step.
 *
 * @param first the pause after the first failure
 * @param longest the limit, at least {@code first} and at most a minute
 */
public record ReconnectBackoff(Duration first, Duration longest) {

    public ReconnectBackoff {
        if (first.toMillis() < 1 || longest.compareTo(first) < 0 || longest.compareTo(Duration.ofMinutes(1)) > 0) {
            throw new IllegalArgumentException("reconnectBackoff takes a first wait of at least 1 ms, and a longest one"
                    + " from there to 60 s, but is " + first + " and " + longest);
        }
    }

    /** The pause after this many consecutive failures; the same for the same seed. */
    Duration delay(int failures, long seed) {
        int doublings = Math.min(failures - 1, 20);
        long max = Math.min(longest.toNanos(), first.toNanos() << Math.max(0, doublings));
        return Duration.ofNanos(new SplittableRandom(seed + failures).nextLong(max / 2, max + 1));
    }
}
