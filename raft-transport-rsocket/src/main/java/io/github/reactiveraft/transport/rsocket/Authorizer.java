package io.github.reactiveraft.transport.rsocket;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides what an authenticated client may do. Members are not subject to it, nor are calls on a node in its own
 * process.
 */
@FunctionalInterface
public interface Authorizer {

    /**
     * The permissions that a client can have. None implies another: for example, {@code WRITE} does not include
     * {@code READ}. Every authenticated client may learn who leads and where the members are.
     */
    enum Access {
        /** Queries, watches, and questions about the members and their health. */
        READ,
        /** Commands and their sessions. */
        WRITE,
        /**
         * Planning and changing the members, transfers of the leadership, snapshots, backups of all data, erasing
         * removed data, and importing rows into a service or resuming it.
         */
        ADMIN
    }

    /**
     * Returns whether the caller has this permission. It is called for each request, each item of a batch and each
     * change of a watch. It must be thread-safe and must not block. If it throws, the request is denied.
     */
    boolean allows(Caller caller, Access access);

    /**
     * Returns why a request is denied, as a sentence for the client, or empty if it is allowed. The transport calls
     * this method, which by default delegates to {@link #allows}. Override it to decide by the contents of a request.
     * Like {@code allows}, it must be thread-safe and must not block, and an exception denies the request.
     */
    default Optional<String> refusal(Caller caller, Request request) {
        return allows(caller, request.access())
                ? Optional.empty()
                : Optional.of("'" + caller + "' has no " + request.access()
                        + " access: use other credentials, or allow it in the members' authorizer");
    }

    /**
     * Returns whether a host hides a group or shard from the caller. The caller then learns nothing about it, not even
     * its leader or whether it exists, and all its requests for that name are denied. By default, no group is hidden.
     */
    default boolean hides(Caller caller, String group) {
        return false;
    }

    /**
     * A client's request that is to be authorized. Its contents are not checked yet, so they may be malformed. The
     * factories are public for tests.
     */
    final class Request {

        private final Access access;
        private final @Nullable ByteBuffer data;
        private final @Nullable String topic;
        private final boolean isWatchOfAll;
        private final @Nullable String group;

        private Request(Access access, @Nullable ByteBuffer data, @Nullable String topic, boolean isWatchOfAll) {
            this(access, data, topic, isWatchOfAll, null);
        }

        private Request(
                Access access,
                @Nullable ByteBuffer data,
                @Nullable String topic,
                boolean isWatchOfAll,
                @Nullable String group) {
            this.group = group;
            this.access = access;
            this.data = data;
            this.topic = topic;
            this.isWatchOfAll = isWatchOfAll;
        }

        /**
         * Creates a request that does not reach the state machine, such as one for a session, the members or a backup.
         */
        public static Request of(Access access) {
            return new Request(access, null, null, false);
        }

        /** Creates a request for a command, as the state machine's codec has encoded it. */
        public static Request ofCommand(ByteBuffer command) {
            return new Request(Access.WRITE, command, null, false);
        }

        /** Creates a request for a query, as the state machine's codec has encoded it. */
        public static Request ofQuery(ByteBuffer query) {
            return new Request(Access.READ, query, null, false);
        }

        /** Creates a request to watch one topic. */
        public static Request ofTopic(String topic) {
            return new Request(Access.READ, null, topic, false);
        }

        /** Creates a request to watch all changes. */
        public static Request ofAllChanges() {
            return new Request(Access.READ, null, null, true);
        }

        /** The same request, for one group of a host. */
        public Request inGroup(String name) {
            return new Request(access, data, topic, isWatchOfAll, name);
        }

        /**
         * The group that this request is for; empty unless this member is a host. The calls of {@code HostAdmin} name
         * the group {@code _hosts}. They need {@link Access#READ}, and those that change anything also
         * {@link Access#ADMIN}.
         */
        public Optional<String> group() {
            return Optional.ofNullable(group);
        }

        /** The permission that this request needs, regardless of its contents. */
        public Access access() {
            return access;
        }

        /** The encoded command, read-only; empty for other requests. */
        public Optional<ByteBuffer> command() {
            return access == Access.WRITE
                    ? Optional.ofNullable(data).map(ByteBuffer::asReadOnlyBuffer)
                    : Optional.empty();
        }

        /** The encoded query, read-only; empty for other requests. */
        public Optional<ByteBuffer> query() {
            return access == Access.READ
                    ? Optional.ofNullable(data).map(ByteBuffer::asReadOnlyBuffer)
                    : Optional.empty();
        }

        /** The topic that is watched; empty for other requests. */
        public Optional<String> topic() {
            return Optional.ofNullable(topic);
        }

        /** Whether it watches the changes of all topics. */
        public boolean isWatchOfAll() {
            return isWatchOfAll;
        }
    }
}
