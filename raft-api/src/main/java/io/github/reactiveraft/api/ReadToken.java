package io.github.reactiveraft.api;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the newest state that a reader has seen, as a log index, for {@link ReadMode#local}. Reads with one token
 * never see an older state later, not even on another replica or after a restart. A token belongs to the group that is
 * first read with it, because each group has its own indexes. It is thread-safe.
 */
public final class ReadToken {

    private final AtomicLong index;
    private final AtomicReference<@Nullable String> log = new AtomicReference<>();

    private ReadToken(long index) {
        if (index < 0) {
            throw new IllegalArgumentException("An index is 0 or more, but was " + index);
        }
        this.index = new AtomicLong(index);
    }

    /** A token for a reader that has read nothing yet. */
    public static ReadToken start() {
        return at(0);
    }

    /**
     * A token that starts at an index, for example one that another process has sent.
     *
     * @param index the {@link #index} of the other token, from 0
     */
    public static ReadToken at(long index) {
        return new ReadToken(index);
    }

    /** The highest index of the states that were read, 0 for none. */
    public long index() {
        return index.get();
    }

    /** Raises the index to that of a state or command that the reader has seen; a lower one changes nothing. */
    public void advance(long seen) {
        index.accumulateAndGet(seen, Math::max);
    }

    /**
     * Ties this token to a group when it is first used. Nodes and clients call this before they read with the token;
     * applications do not need to.
     *
     * @throws RaftException.Rejected if it belongs to another group
     */
    public void bindTo(String cluster, String group) {
        String asked = "group " + group + " of the cluster " + cluster;
        String own = log.compareAndExchange(null, asked);
        if (own != null && !own.equals(asked)) {
            throw new RaftException.Rejected(
                    "This read token belongs to " + own + ", and cannot be used for " + asked
                            + ": keep a token for each group or shard",
                    null);
        }
    }

    @Override
    public String toString() {
        return "ReadToken[" + index + "]";
    }
}
