package io.github.reactiveraft.api.model;

import io.github.reactiveraft.api.ClusterIdentity;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Objects;

/**
 * The content of a log entry, before it has a position.
 *
 * @param type the entry's type
 * @param session the client's session, 0 for none
 * @param sequence sequence and lag within the session as {@link Ticket#packed}, 0 for none
 * @param payload the encoded command; {@link EntryType} describes that of the other types
 */
public record Proposal(EntryType type, long session, long sequence, Bytes payload) {

    private static final Proposal NOOP = new Proposal(EntryType.NOOP, 0, 0, Bytes.empty());

    public Proposal {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(payload, "payload");
    }

    /** A command without a session: executed each time it gets into the log. */
    public static Proposal command(Bytes payload) {
        return new Proposal(EntryType.COMMAND, 0, 0, payload);
    }

    /** A command that is executed once, however often it gets into the log. */
    public static Proposal command(Ticket ticket, Bytes payload) {
        return new Proposal(EntryType.COMMAND, ticket.session(), ticket.packed(), payload);
    }

    /**
     * Returns a proposal that opens a session.
     *
     * @param timeout the session timeout in log time, 1 ms or more
     */
    public static Proposal openSession(Duration timeout) {
        byte[] payload = ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(timeout.toMillis())
                .array();
        return new Proposal(EntryType.OPEN_SESSION, 0, 0, Bytes.of(payload));
    }

    /** Returns a proposal that changes the membership. */
    public static Proposal membership(Membership next) {
        return new Proposal(EntryType.MEMBERSHIP, 0, 0, MembershipCodec.encode(next));
    }

    /** Returns a proposal that changes the membership, and gives the cluster its id. */
    public static Proposal membership(Membership next, ClusterIdentity identity) {
        return new Proposal(EntryType.MEMBERSHIP, 0, 0, MembershipCodec.encode(next, identity));
    }

    /** Returns a proposal that changes nothing. */
    public static Proposal noop() {
        return NOOP;
    }

    /** The size of the entry in the log and on the wire. */
    public int entryBytes() {
        return EntryBatch.ENTRY_OVERHEAD + payload.length();
    }
}
