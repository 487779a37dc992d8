package io.github.reactiveraft.api;

import org.jspecify.annotations.Nullable;

/**
 * The codecs of a state machine: all that a client in another process needs of it.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public interface Codecs<C, Q, R> {

    /** The most chars in a topic, see {@link #topicOf}. */
    int MAX_TOPIC_LENGTH = 2_048;

    /** Encodes commands for the log and the network. */
    Codec<C> commandCodec();

    /** Encodes queries for the network. */
    Codec<Q> queryCodec();

    /**
     * Encodes results, answers and change events for the network. Results are also kept in snapshots, as long as their
     * clients may ask for them again. If a new release cannot read an old result, only that result is lost.
     */
    Codec<R> resultCodec();

    /**
     * The command version that brought a command, see {@link StateMachine#commandVersion}. It is refused with
     * {@link RaftException.NewerVersion} until that version is in force. Called on any thread; depends on the command
     * only.
     */
    default int commandVersionOf(C command) {
        return 1;
    }

    /**
     * The topic of a change, for {@link RaftClient#watch(String, long)}; empty if it has none. Nobody can watch one of
     * more than {@link #MAX_TOPIC_LENGTH} chars. Called on any thread; depends on the change only, and must be the same
     * on all members.
     *
     * <p>If this throws or returns null, the change could belong to any topic. So each watch of a topic that reaches it
     * ends with {@link RaftException.Rejected}. The node and all other watches go on.
     */
    default String topicOf(R change) {
        return "";
    }

    /**
     * The place of a change within its topic, so that a member can leave it out for watchers of other ranges of keys,
     * as it does for the tables of a service. Keys are compared as unsigned bytes. Null, the default, reaches all
     * watchers.
     */
    default byte @Nullable [] keyOf(R change) {
        return null;
    }
}
