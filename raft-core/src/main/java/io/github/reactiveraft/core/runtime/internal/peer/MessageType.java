package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.PeerMessage;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What members ask each other beside Raft's own requests. Codes are on the wire and never change. */
public enum MessageType {
    /** Asks the leader for the membership, and how much of the log each member has. */
    MEMBERS_REPORT(0),

    /** Asks any member of a cluster without an id for its committed membership. */
    COMMITTED_MEMBERS(1),

    /** Asks any member for the newest command version that it understands. */
    UNDERSTOOD_VERSION(2),

    /** Asks the leader for the command versions, after it has switched if it can. */
    VERSIONS_IN_FORCE(3),

    /** Tells which cluster the sender belongs to, and asks the same. */
    HANDSHAKE(4),

    /** Asks the leader whether it would refuse a change of the members. */
    CHECK_CHANGE(5),
    /** Asks any member for the upgrade command of its state machine. */
    UPGRADE_COMMAND(6),

    /** Asks any member for an empty answer. */
    PING(7),
    /** Asks any member to ping the sender, and to tell whether that has worked. */
    CALL_BACK(8),
    /** Asks a voter whether it could lead a majority of the voters. */
    CAN_LEAD(9),

    /** Asks any node for its memory budget, and for how much of that is in use. */
    HEAP(10),
    /** Asks any member for the report of itself and of its replicas. */
    REPORT(11),
    /** Asks the leader whether it is working on the command with a ticket. */
    IS_PENDING(12),
    /** Asks any member how fast it is, and tells it which members are slow or on probation. */
    SPEED(13),
    /**
     * Tells a voter that its leader hands over or is being shut down, which is no failure. After a handover for speed,
     * the payload is one byte with the level of the group's cooldown.
     */
    RESIGNING(14),
    /** Asks the leader to submit several commands. Without any, it asks whether the leader knows this message. */
    SUBMIT_BATCH(15),
    /** Tells any member that the sender stops because its state is not that of the majority. */
    DIVERGED(16),
    /** Asks any member for the digest of its state as of now, if that has reached the index in the payload. */
    PRESENT_DIGEST(17),
    /** Asks the leader to hand over, perhaps to a member that the payload names. */
    TRANSFER('T');

    private final int code;

    MessageType(int code) {
        this.code = code;
    }

    /** The type of a message; null if only a later release knows it. */
    public static @Nullable MessageType of(PeerMessage message) {
        return Arrays.stream(values())
                .filter(type -> type.code == message.type())
                .findFirst()
                .orElse(null);
    }

    /**
     * Whether a missing answer says nothing about the receiver: it calls other members first, or nobody waits for it.
     */
    static boolean mayGoUnanswered(PeerMessage message) {
        return message.type() == RESIGNING.code
                || message.type() == DIVERGED.code
                || message.type() == PRESENT_DIGEST.code
                || message.type() == CALL_BACK.code
                || message.type() == CAN_LEAD.code;
    }

    /** Whether a leader asks this of a node that it has not admitted yet. The answer says nothing about any cluster. */
    public static boolean isForNewcomers(PeerMessage message) {
        return message.type() == UNDERSTOOD_VERSION.code || message.type() == HEAP.code;
    }

    public PeerMessage message() {
        return message(Bytes.empty());
    }

    public PeerMessage message(Bytes payload) {
        return new PeerMessage(code, payload);
    }
}
