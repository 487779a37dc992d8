package io.github.reactiveraft.api.internal;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * Why something failed, where the class of the exception does not say enough. Code decides by this, and never by a
 * message (ADR 0067). The names are on the wire, and never change.
 */
public enum FailureReason {
    /** None of the others. */
    UNSPECIFIED,
    /** The peer's release does not know a message between members. */
    UNKNOWN_QUESTION,
    /** The member has no such route, because of its release, or the name of its cluster or group. */
    UNKNOWN_ROUTE,
    /** The member's cluster has another name than the client was given. */
    OTHER_CLUSTER_NAME,
    /** The member's cluster has another id than the request names. */
    OTHER_CLUSTER_ID,
    /** The catalog has no group of this name. */
    NO_SUCH_GROUP,
    /** Another change of the members, the hosts or the groups came between. */
    CONCURRENT_CHANGE,
    /** A codec cannot decode the bytes. */
    UNDECODABLE,
    /** The state machine's query has thrown. */
    QUERY_FAILED,
    /** A member has said that it does not understand the command's version, so waiting does not help. */
    MEMBER_TOO_OLD,
    /** The request needs a higher feature level than is in force. */
    FEATURE_LEVEL_TOO_LOW,
    /** The request uses a part of the schema that is not in force yet. */
    NOT_IN_SCHEMA_YET,
    /** The service's release does not know a built-in command or query. */
    UNKNOWN_BUILT_IN,
    /** The leader's release does not know the aliases of idempotency keys. */
    UNKNOWN_KEY_ALIAS,
    /** The leader's release knows aliases, but no other option or use of an idempotency key. */
    UNKNOWN_KEY_OPTION,
    /** The key has the id of a delivery that is so old that the key may have expired. */
    OLD_DELIVERY,
    /** A single node was started on the directory of a host. */
    DIRECTORY_OF_HOST,
    /** The peer takes the request only after a handshake. */
    HANDSHAKE_FIRST,
    /** One of the two members is a host, and the other a single node. */
    HOST_AND_SINGLE_NODE,
    /** The peer takes no entries, because its disk is full. */
    DISK_FULL,
    /** The peer takes no entries, because its disk has stalled. */
    DISK_STALLED,
    /** A host has no memory for the state of a group from a backup, so the group was deleted again. */
    IMPORT_REFUSED,
    /** A member refuses commands because of its {@code max-queue-time}. */
    LONG_WAIT;

    /** Causes may form a cycle. */
    private static final int MAX_CAUSE_COUNT = 16;

    /** The reason of the failure, or else that of its nearest cause that has one. */
    public static FailureReason of(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSE_COUNT)
                .flatMap(each -> FailureDetail.find(each, FailureReason.class).stream())
                .findFirst()
                .orElse(UNSPECIFIED);
    }

    /** A name from a later release is {@link #UNSPECIFIED}. */
    public static FailureReason named(String name) {
        return Stream.of(values())
                .filter(reason -> reason.name().equals(name))
                .findFirst()
                .orElse(UNSPECIFIED);
    }

    /** Gives a new exception this reason, and returns it. */
    public <T extends Throwable> T attachTo(T failure) {
        return this == UNSPECIFIED ? failure : FailureDetail.attach(failure, this);
    }

    public boolean isReasonOf(Throwable failure) {
        return of(failure) == this;
    }
}
