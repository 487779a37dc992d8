package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.MalformedEntriesException;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Digest;
import io.github.reactiveraft.api.model.RaftResponse.Entries;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Founded;
import io.github.reactiveraft.api.model.RaftResponse.PreVoteReply;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotPiece;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.api.model.RaftResponse.Standing;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import java.util.Objects;

/**
 * Encodes responses: the common start, the responding node's name, and the body, sealed by a {@link FrameChecksum}.
 *
 * <pre>
 * PreVoteReply, VoteReply  term i64, granted u8
 * Standing                 term i64, standing u8
 * Entries                  entries to the end
 * Appended                 term i64, matchIndex i64
 * AppendRejected           term i64, lastIndex i64, conflictTerm i64, conflictIndex i64
 * Forwarded                outcome u8, message, leader name or none, payload to the end
 * Status                   role u8, term i64, leader name or none, lastIndex i64, commitIndex i64, lastApplied i64
 * Digest                   index i64, known u8, value i64
 * SnapshotWanted           term i64
 * Founded                  founding, removed at i64
 * SnapshotPiece, founding  see {@link SnapshotCodec}
 * Refused                  reason u8, message
 * </pre>
 */
public final class ResponseCodec {

    /** Outcomes by their code on the wire, which starts with 1. New ones go to the end. */
    static final List<Forwarded.Outcome> OUTCOMES = List.of(
            Forwarded.Outcome.DONE,
            Forwarded.Outcome.NOT_LEADER,
            Forwarded.Outcome.UNAVAILABLE,
            Forwarded.Outcome.OVERLOADED,
            Forwarded.Outcome.REJECTED,
            Forwarded.Outcome.UNKNOWN,
            Forwarded.Outcome.CLOSED,
            Forwarded.Outcome.SESSION_EXPIRED,
            Forwarded.Outcome.RESULT_LOST);

    /** Roles likewise. */
    static final List<Role> ROLES = List.of(Role.FOLLOWER, Role.PRE_CANDIDATE, Role.CANDIDATE, Role.LEADER);

    /** Reasons likewise. */
    static final List<Refused.Reason> REASONS = List.of(
            Refused.Reason.VERSION,
            Refused.Reason.CLUSTER,
            Refused.Reason.GROUP,
            Refused.Reason.TARGET,
            Refused.Reason.SENDER,
            Refused.Reason.INCARNATION,
            Refused.Reason.MALFORMED,
            Refused.Reason.NOT_RUNNING,
            Refused.Reason.OVERLOADED,
            Refused.Reason.GONE,
            Refused.Reason.SUPERSEDED);

    private ResponseCodec() {}

    /** Encodes into a new buffer of exactly the right size, which the caller releases. */
    public static ByteBuf encode(ByteBufAllocator allocator, Sender responder, RaftResponse response) {
        return FrameChecksum.seal(unsealed(allocator, responder, response), 0);
    }

    private static ByteBuf unsealed(ByteBufAllocator allocator, Sender responder, RaftResponse response) {
        if (response instanceof PreVoteReply reply) {
            return yesOrNo(allocator, responder, WireFormat.PRE_VOTE_REPLY, reply.term(), reply.isGranted());
        }
        if (response instanceof VoteReply reply) {
            return yesOrNo(allocator, responder, WireFormat.VOTE_REPLY, reply.term(), reply.isGranted());
        }
        if (response instanceof Standing reply) {
            return yesOrNo(allocator, responder, WireFormat.STANDING, reply.term(), reply.isStanding());
        }
        if (response instanceof Entries answer) {
            return start(
                            allocator,
                            responder,
                            WireFormat.ENTRIES,
                            answer.entries().byteCount())
                    .writeBytes(answer.entries().bytes());
        }
        if (response instanceof Appended appended) {
            return start(allocator, responder, WireFormat.APPENDED, 2 * Long.BYTES)
                    .writeLongLE(appended.term())
                    .writeLongLE(appended.matchIndex());
        }
        if (response instanceof AppendRejected rejected) {
            return start(allocator, responder, WireFormat.APPEND_REJECTED, 4 * Long.BYTES)
                    .writeLongLE(rejected.term())
                    .writeLongLE(rejected.lastIndex())
                    .writeLongLE(rejected.conflictTerm())
                    .writeLongLE(rejected.conflictIndex());
        }
        if (response instanceof Forwarded forwarded) {
            return forwarded(allocator, responder, forwarded);
        }
        if (response instanceof Status status) {
            return status(allocator, responder, status);
        }
        if (response instanceof Digest digest) {
            return start(allocator, responder, WireFormat.DIGEST, 2 * Long.BYTES + 1)
                    .writeLongLE(digest.index())
                    .writeBoolean(digest.isKnown())
                    .writeLongLE(digest.value());
        }
        if (response instanceof SnapshotWanted wanted) {
            return start(allocator, responder, WireFormat.SNAPSHOT_WANTED, Long.BYTES)
                    .writeLongLE(wanted.term());
        }
        if (response instanceof SnapshotPiece chunk) {
            return SnapshotCodec.write(
                    start(allocator, responder, WireFormat.SNAPSHOT_CHUNK, SnapshotCodec.byteCount(chunk)), chunk);
        }
        if (response instanceof Founded founded) {
            int size = SnapshotCodec.byteCount(founded.own()) + Long.BYTES;
            return SnapshotCodec.write(start(allocator, responder, WireFormat.FOUNDED, size), founded.own())
                    .writeLongLE(founded.removedAt());
        }
        if (response instanceof Refused refused) {
            return refused(allocator, responder, refused);
        }
        throw new IllegalStateException("No encoding for " + response.getClass());
    }

    private static ByteBuf yesOrNo(ByteBufAllocator allocator, Sender responder, int type, long term, boolean isYes) {
        return start(allocator, responder, type, Long.BYTES + 1)
                .writeLongLE(term)
                .writeBoolean(isYes);
    }

    private static ByteBuf refused(ByteBufAllocator allocator, Sender responder, Refused refused) {
        byte[] message = WireFormat.messageBytes(refused.message());
        ByteBuf out = start(allocator, responder, WireFormat.REFUSED, 1 + Short.BYTES + message.length);
        out.writeByte(REASONS.indexOf(refused.reason()) + 1);
        WireFormat.writeMessage(out, message);
        return out;
    }

    private static ByteBuf forwarded(ByteBufAllocator allocator, Sender responder, Forwarded forwarded) {
        byte[] message = WireFormat.messageBytes(forwarded.message());
        byte[] leader = WireFormat.nodeBytes(forwarded.leader());
        int size = 1
                + Short.BYTES
                + message.length
                + 1
                + leader.length
                + forwarded.payload().length();
        ByteBuf out = start(allocator, responder, WireFormat.FORWARDED, size);
        out.writeByte(OUTCOMES.indexOf(forwarded.outcome()) + 1);
        WireFormat.writeMessage(out, message);
        WireFormat.writeName(out, leader);
        return out.writeBytes(forwarded.payload().buffer());
    }

    private static ByteBuf status(ByteBufAllocator allocator, Sender responder, Status status) {
        byte[] leader = WireFormat.nodeBytes(status.leader());
        ByteBuf out =
                start(allocator, responder, WireFormat.STATUS, 1 + Long.BYTES + 1 + leader.length + 3 * Long.BYTES);
        out.writeByte(ROLES.indexOf(status.role()) + 1).writeLongLE(status.term());
        WireFormat.writeName(out, leader);
        return out.writeLongLE(status.lastIndex())
                .writeLongLE(status.commitIndex())
                .writeLongLE(status.lastApplied());
    }

    private static ByteBuf start(ByteBufAllocator allocator, Sender responder, int type, int bodySize) {
        byte[] name = WireFormat.nodeBytes(responder.node());
        int size = WireFormat.START_BYTES + 1 + name.length + bodySize;
        ByteBuf out = allocator.buffer(size, size);
        WireFormat.writeStart(out, type, responder.incarnation());
        WireFormat.writeName(out, name);
        return out;
    }

    /** Decodes a response up to the end of the frame. Accepts whatever a member with other limits may send. */
    public static PeerReply decode(FrameFieldReader in) {
        int type = in.start();
        Incarnation incarnation = in.incarnation("responder incarnation");
        Sender responder = new Sender(in.node("responder"), incarnation);
        RaftResponse response = body(type, in);
        in.end();
        return new PeerReply(responder, response);
    }

    private static RaftResponse body(int type, FrameFieldReader in) {
        return switch (type) {
            case WireFormat.PRE_VOTE_REPLY -> new PreVoteReply(in.count("term"), in.bool("granted"));
            case WireFormat.VOTE_REPLY -> new VoteReply(in.count("term"), in.bool("granted"));
            case WireFormat.STANDING -> new Standing(in.count("term"), in.bool("standing"));
            case WireFormat.ENTRIES -> entries(in);
            case WireFormat.APPENDED -> new Appended(in.count("term"), in.count("matchIndex"));
            case WireFormat.APPEND_REJECTED ->
                new AppendRejected(
                        in.count("term"), in.count("lastIndex"), in.count("conflictTerm"), in.count("conflictIndex"));
            case WireFormat.FORWARDED -> forwarded(in);
            case WireFormat.STATUS ->
                new Status(
                        in.choice(ROLES, "role"),
                        in.count("term"),
                        in.nodeOrNull("leader"),
                        in.count("lastIndex"),
                        in.count("commitIndex"),
                        in.count("lastApplied"));
            case WireFormat.DIGEST -> new Digest(in.count("index"), in.bool("known"), in.i64("value"));
            case WireFormat.SNAPSHOT_WANTED -> new SnapshotWanted(in.count("term"));
            case WireFormat.SNAPSHOT_CHUNK -> SnapshotCodec.readChunk(in);
            case WireFormat.FOUNDED -> new Founded(SnapshotCodec.readFounding(in), in.count("removed at"));
            // The node logs this text of a stranger, and repeats it in its diagnosis.
            case WireFormat.REFUSED ->
                new Refused(in.choice(REASONS, "reason"), PrintableText.of(in.message("message")));
            default -> throw new MalformedFrameException("Answer type " + type + " is not known");
        };
    }

    private static Entries entries(FrameFieldReader in) {
        Bytes bytes = in.rest(WireFormat.MAX_ENTRY_BYTES, "entries");
        byte[] copy = new byte[bytes.length()];
        bytes.copyTo(copy, 0);
        try {
            return new Entries(EntryBatch.decode(copy, 0, copy.length, RaftLimits.MOST_ENTRY_BYTES));
        } catch (MalformedEntriesException e) {
            throw new MalformedFrameException(
                    Refused.Reason.MALFORMED, Objects.requireNonNullElse(e.getMessage(), e.toString()), e);
        }
    }

    private static Forwarded forwarded(FrameFieldReader in) {
        Forwarded.Outcome outcome = in.choice(OUTCOMES, "outcome");
        String message = in.message("message");
        var leader = in.nodeOrNull("leader");
        return new Forwarded(outcome, in.rest(RaftLimits.MOST_ENTRY_BYTES, "payload"), message, leader);
    }
}
