package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Founding;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.MembershipCodec;
import io.github.reactiveraft.api.model.RaftRequest.FetchSnapshot;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotPiece;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LocalNode;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the bodies of messages with snapshots (§7), or with the initial members, which snapshots have, too.
 *
 * <pre>
 * InstallSnapshot  term i64, leader name, last included term i64, last included index i64, timestamp i64,
 *                  byteCount i64, members
 * FetchSnapshot    last included term i64, last included index i64, offset i64, maxBytes u32
 * SnapshotPiece    last included term i64, last included index i64, offset i64, chunk to the end
 * founding         members, last index i64, established u8
 * members          voter count u8, their names, ascending
 * </pre>
 *
 * <p>If the names of the voters do not say everything, members are a 0, a length u32 and the bytes of a
 * {@link MembershipCodec}; none in the founding of a node that was started to join a cluster.
 */
public final class SnapshotCodec {

    /** The limit of a cluster. */
    public static final int MAX_VOTER_COUNT = 31;

    /** The most that any member may be configured to accept in one chunk. */
    static final int MAX_CHUNK_BYTES = 16 * 1024 * 1024;

    /** More than the most members, now and after a change, can take. */
    private static final int MAX_MEMBERS_BYTES = 256 * 1024;

    static final int FETCH_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private SnapshotCodec() {}

    static @Nullable String sizeProblem(InstallSnapshot install) {
        Membership members = install.snapshot().membership();
        int voterCount = members.voters().size();
        return voterCount <= MAX_VOTER_COUNT || !members.isPlain() ? null : sizeProblem(voterCount);
    }

    private static String sizeProblem(int voterCount) {
        return voterCount + " voters, at most " + MAX_VOTER_COUNT;
    }

    static @Nullable String sizeProblem(FetchSnapshot fetch, LocalNode limits) {
        return fetch.maxBytes() <= limits.batchBytes()
                ? null
                : "Chunk of up to " + fetch.maxBytes() + " bytes, at most " + limits.batchBytes();
    }

    static int byteCount(InstallSnapshot install) {
        int leader = 1 + WireFormat.nodeBytes(install.leader()).length;
        return 5 * Long.BYTES + leader + byteCount(install.snapshot().membership());
    }

    static int byteCount(Founding founding) {
        return byteCount(founding.members()) + Long.BYTES + 1;
    }

    /** Whether the names of the voters say everything. */
    private static boolean isNamed(Membership members) {
        return members.isPlain() && !members.equals(Membership.NONE);
    }

    private static Bytes encode(Membership members) {
        return members.equals(Membership.NONE) ? Bytes.empty() : MembershipCodec.encode(members);
    }

    private static int byteCount(Membership members) {
        if (!isNamed(members)) {
            return 1 + Integer.BYTES + encode(members).length();
        }
        int names = members.voters().stream()
                .mapToInt(voter -> 1 + WireFormat.nodeBytes(voter).length)
                .sum();
        return 1 + names;
    }

    static int byteCount(SnapshotPiece chunk) {
        return 3 * Long.BYTES + chunk.bytes().length();
    }

    static ByteBuf write(ByteBuf out, InstallSnapshot install) {
        SnapshotMeta snapshot = install.snapshot();
        out.writeLongLE(install.term());
        WireFormat.writeName(out, WireFormat.nodeBytes(install.leader()));
        writeEntryId(out, snapshot.lastIncluded())
                .writeLongLE(snapshot.timestamp())
                .writeLongLE(install.byteCount());
        return write(out, snapshot.membership());
    }

    static ByteBuf write(ByteBuf out, Founding founding) {
        return write(out, founding.members()).writeLongLE(founding.lastIndex()).writeBoolean(founding.isEstablished());
    }

    private static ByteBuf write(ByteBuf out, Membership members) {
        if (!isNamed(members)) {
            Bytes bytes = encode(members);
            return out.writeByte(0).writeIntLE(bytes.length()).writeBytes(bytes.buffer());
        }
        out.writeByte(members.voters().size());
        members.voters().forEach(voter -> WireFormat.writeName(out, WireFormat.nodeBytes(voter)));
        return out;
    }

    static ByteBuf write(ByteBuf out, FetchSnapshot fetch) {
        return writeEntryId(out, fetch.lastIncluded())
                .writeLongLE(fetch.offset())
                .writeIntLE(fetch.maxBytes());
    }

    static ByteBuf write(ByteBuf out, SnapshotPiece chunk) {
        return writeEntryId(out, chunk.lastIncluded())
                .writeLongLE(chunk.offset())
                .writeBytes(chunk.bytes().buffer());
    }

    private static ByteBuf writeEntryId(ByteBuf out, EntryId id) {
        return out.writeLongLE(id.term()).writeLongLE(id.index());
    }

    static InstallSnapshot readInstall(FrameFieldReader in) {
        long term = in.count("term");
        NodeId leader = in.node("leader");
        EntryId lastIncluded = in.entryId("last included entry");
        long timestamp = in.count("timestamp");
        long byteCount = in.count("byteCount");
        Membership membership = members(in);
        if (membership.equals(Membership.NONE)) {
            throw new MalformedFrameException("A snapshot has no members");
        }
        return new InstallSnapshot(term, leader, new SnapshotMeta(lastIncluded, timestamp, membership), byteCount);
    }

    static Founding readFounding(FrameFieldReader in) {
        return new Founding(members(in), in.count("last index"), in.bool("established"));
    }

    /** Accepts only what {@link #write} writes, so that one membership has one encoding. */
    private static Membership members(FrameFieldReader in) {
        int voterCount = in.u8("voter count");
        return voterCount == 0 ? changedMembers(in) : new Membership(voters(in, voterCount));
    }

    private static Membership changedMembers(FrameFieldReader in) {
        ByteBuffer bytes = in.bytes(in.size(MAX_MEMBERS_BYTES, "length of the members"), "members");
        if (!bytes.hasRemaining()) {
            return Membership.NONE;
        }
        Membership members;
        try {
            members = MembershipCodec.decode(bytes);
        } catch (IllegalArgumentException e) {
            // The message does not quote names and addresses, which may hold anything.
            throw new MalformedFrameException(Refused.Reason.MALFORMED, "members are not valid", null);
        }
        if (members.isPlain() || !MembershipCodec.encode(members).buffer().equals(bytes)) {
            throw new MalformedFrameException("members are encoded in another way");
        }
        return members;
    }

    private static SortedSet<NodeId> voters(FrameFieldReader in, int voterCount) {
        if (voterCount > MAX_VOTER_COUNT) {
            throw new MalformedFrameException(sizeProblem(voterCount));
        }
        SortedSet<NodeId> voters = new TreeSet<>();
        for (int i = 0; i < voterCount; i++) {
            NodeId voter = in.node("voter");
            if (!voters.isEmpty() && voter.compareTo(voters.last()) <= 0) {
                throw new MalformedFrameException("voters are not in ascending order");
            }
            voters.add(voter);
        }
        return voters;
    }

    /** May request more than this node sends at a time; the caller then gets less. */
    static FetchSnapshot readFetch(FrameFieldReader in) {
        EntryId lastIncluded = in.entryId("last included entry");
        long offset = in.count("offset");
        return new FetchSnapshot(lastIncluded, offset, in.size(MAX_CHUNK_BYTES, "maxBytes"));
    }

    static SnapshotPiece readChunk(FrameFieldReader in) {
        EntryId lastIncluded = in.entryId("last included entry");
        long offset = in.count("offset");
        return new SnapshotPiece(lastIncluded, offset, in.rest(MAX_CHUNK_BYTES, "chunk"));
    }
}
