package io.github.reactiveraft.api;

import org.jspecify.annotations.Nullable;

/**
 * The codecs of a state machine. A client in another process needs only these, not the state machine itself.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public interface Codecs<C, Q, R> {

    /** The maximum length of a topic, in chars; see {@link #topicOf}. */
    int MAX_TOPIC_LENGTH = 2_048;

    /** Combines the codecs of commands, queries and results. */
    static <C, Q, R> Codecs<C, Q, R> of(Codec<C> commands, Codec<Q> queries, Codec<R> results) {
        return new BuiltInCodecs.Combined<>(commands, queries, results);
    }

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
     * Returns the command version that introduced the given command, 1 by default; see
     * {@link StateMachine#commandVersion}. The command is refused with {@link RaftException.NewerVersion} until the
     * cluster has switched to that version. This method is called on any thread, and must depend only on the command.
     */
    default int commandVersionOf(C command) {
        return 1;
    }

    /**
     * Returns the topic of a change, or an empty string if it has none. Clients can subscribe to one topic with
     * {@link RaftClient#watch(String, long)}. A topic of more than {@link #MAX_TOPIC_LENGTH} chars cannot be watched.
     * This method is called on any thread. Its result must depend only on the change, and be the same on all members.
     *
     * <p>If this throws or returns null, the change could belong to any topic. So each watch of a topic that reaches it
     * ends with {@link RaftException.Rejected}. The node and all other watches go on.
     */
    default String topicOf(R change) {
        return "";
    }

    /**
     * Returns the key of a change within its topic. A member uses it to filter changes for watchers of a range of keys,
     * such as those that follow part of a service's table. Keys are compared as unsigned bytes. If this returns null,
     * which is the default, all watchers of the topic receive the change.
     */
    default byte @Nullable [] keyOf(R change) {
        return null;
    }
}
