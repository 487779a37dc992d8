package io.github.reactiveraft.api;

import java.util.Objects;

/** The consistency level of a read: how up to date its answer must be. */
public sealed interface ReadMode {

    /**
     * The default: the state includes every command that was acknowledged to any client before the read began (thesis
     * §6.4). Costs one round trip from the leader to a majority, which all waiting reads share, and writes nothing.
     */
    ReadMode LINEARIZABLE = new Linearizable();

    /**
     * Returns a mode that reads from one replica without asking the leader. The answer may be stale, for example if the
     * replica is cut off from the cluster. But it is never older than a state that was read with the same token before:
     * a replica that is behind first catches up. If that takes longer than the timeout of the node or client, the read
     * fails with {@link RaftException.Unavailable}.
     *
     * <p>The read sets the token to the index of the state that was read. A {@link RaftNode#watch(long)} from the next
     * index therefore misses and repeats nothing, unless other reads use the same token at the same time.
     */
    static ReadMode local(ReadToken token) {
        return new Local(token);
    }

    /** The type of {@link #LINEARIZABLE}. */
    record Linearizable() implements ReadMode {}

    /**
     * The mode of a local read, as returned by {@link #local}.
     *
     * @param token remembers the newest state that the reader has seen
     */
    record Local(ReadToken token) implements ReadMode {

        public Local {
            Objects.requireNonNull(token, "token");
        }
    }
}
