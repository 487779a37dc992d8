package io.github.reactiveraft.api;

import java.util.Objects;

/** How fresh the state must be that answers a read. */
public sealed interface ReadMode {

    /**
     * The default: the state includes every command that was acknowledged to any client before the read began (thesis
     * §6.4). Costs one round trip from the leader to a majority, which all waiting reads share, and writes nothing.
     */
    ReadMode LINEARIZABLE = new Linearizable();

    /**
     * The state of the asked replica, which may be old: a replica that is cut off does not change. But it is never
     * older than a state that was read with this token before: a replica that is behind first catches up. If it does
     * not within the timeout of the node or client, the read fails with {@link RaftException.Unavailable}.
     *
     * <p>The answer sets the token to the index of the state that was read: {@link RaftNode#watch(long)} from the next
     * index misses and repeats nothing. That does not hold if others read with the same token at the same time.
     */
    static ReadMode local(ReadToken token) {
        return new Local(token);
    }

    /** See {@link #LINEARIZABLE}. */
    record Linearizable() implements ReadMode {}

    /**
     * See {@link #local}.
     *
     * @param token how far the reader has read
     */
    record Local(ReadToken token) implements ReadMode {

        public Local {
            Objects.requireNonNull(token, "token");
        }
    }
}
