package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftLimits;
import java.time.Duration;

/**
 * How long a client in another process tries, and how much may wait in it.
 *
 * @param patience how long to retry, 0 (one attempt) to 1 h
 * @param maxCount the most commands and reads that may wait, 1 or more
 * @param maxBytes the most bytes of these, 1 or more
 * @param entryBytes the largest command or query, 1 byte to 16 MiB
 */
public record ClientBounds(Duration patience, int maxCount, long maxBytes, int entryBytes) {

    private static final Duration LONGEST_TIMEOUT = Duration.ofHours(1);

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException with the bound's name, its value and its range
     */
    public ClientBounds {
        if (patience.isNegative() || patience.compareTo(LONGEST_TIMEOUT) > 0) {
            throw new IllegalArgumentException("The timeout takes 0 to 1 h, but is " + patience);
        }
        if (maxCount < 1 || maxBytes < 1) {
            throw new IllegalArgumentException(
                    "pending takes 1 or more commands and bytes, but is " + maxCount + " and " + maxBytes + " bytes");
        }
        if (entryBytes < 1 || entryBytes > RaftLimits.MOST_ENTRY_BYTES) {
            throw new IllegalArgumentException(
                    "entryBytes takes 1 to " + RaftLimits.MOST_ENTRY_BYTES + ", but is " + entryBytes);
        }
    }

    /** 10 s, and the default limits of a node. */
    public static ClientBounds defaults() {
        RaftLimits node = RaftLimits.defaults();
        return new ClientBounds(Duration.ofSeconds(10), node.pendingCount(), node.pendingBytes(), node.entryBytes());
    }

    /** Returns a copy with another {@link #patience}. */
    public ClientBounds withPatience(Duration time) {
        return new ClientBounds(time, maxCount, maxBytes, entryBytes);
    }

    /** Returns a copy with another {@link #maxCount} and {@link #maxBytes}. */
    public ClientBounds withPending(int count, long bytes) {
        return new ClientBounds(patience, count, bytes, entryBytes);
    }

    /** Returns a copy with another {@link #entryBytes}. */
    public ClientBounds withEntryBytes(int bytes) {
        return new ClientBounds(patience, maxCount, maxBytes, bytes);
    }
}
