package io.github.reactiveraft.api.model;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a {@link Membership}, the same in entries, snapshots and messages; little-endian:
 *
 * <pre>
 * membership   members, then flags u8: 1 if a target follows, also as members; 2 if a {@link ClusterIdentity}
 *              comes last
 * members      count u8, then each: name, u8 flags (1 voter, 2 outgoing voter, 4 preferred leader), address,
 *              data i64
 * name, address  length u8, then ASCII
 * </pre>
 */
public final class MembershipCodec {

    private static final int VOTER = 1;
    private static final int OUTGOING = 2;
    private static final int PREFERRED = 4;

    private static final int HAS_TARGET = 1;
    private static final int HAS_IDENTITY = 2;

    private MembershipCodec() {}

    public static Bytes encode(Membership membership) {
        return encode(membership, null);
    }

    /** With an identity, these are the bytes of the entry that gives a cluster its id. They need feature level 1. */
    static Bytes encode(Membership membership, @Nullable ClusterIdentity identity) {
        Membership target = membership.target();
        int optional = (target == null ? 0 : byteCount(target)) + (identity == null ? 0 : ClusterIdentity.BYTES);
        ByteBuffer out =
                ByteBuffer.allocate(byteCount(membership) + 1 + optional).order(ByteOrder.LITTLE_ENDIAN);
        putMembers(out, membership);
        out.put((byte) ((target == null ? 0 : HAS_TARGET) | (identity == null ? 0 : HAS_IDENTITY)));
        if (target != null) {
            putMembers(out, target);
        }
        if (identity != null) {
            identity.writeTo(out);
        }
        return Bytes.of(out.array());
    }

    private static int byteCount(Membership membership) {
        int bytes = 1;
        for (var member : membership.members().entrySet()) {
            bytes += 3
                    + member.getKey().value().length()
                    + member.getValue().address().length()
                    + Long.BYTES;
        }
        return bytes;
    }

    private static void putMembers(ByteBuffer out, Membership membership) {
        out.put((byte) membership.members().size());
        membership.members().forEach((node, member) -> {
            putText(out, node.value());
            int voter = membership.voters().contains(node) ? VOTER : 0;
            int outgoing = membership.outgoing().contains(node) ? OUTGOING : 0;
            out.put((byte) (voter | outgoing | (member.isPreferred() ? PREFERRED : 0)));
            putText(out, member.address());
            out.putLong(member.data());
        });
    }

    private static void putText(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        out.put((byte) bytes.length).put(bytes);
    }

    /**
     * Decodes the remaining bytes of the buffer, which may be untrusted, and must be exactly one membership.
     *
     * @throws IllegalArgumentException if they are not a valid membership
     */
    public static Membership decode(ByteBuffer bytes) {
        return decodeAll(bytes).membership();
    }

    /** The identity behind the membership; null if there is none. */
    static @Nullable ClusterIdentity identity(ByteBuffer bytes) {
        return decodeAll(bytes).identity();
    }

    private record Decoded(Membership membership, @Nullable ClusterIdentity identity) {}

    private static Decoded decodeAll(ByteBuffer bytes) {
        ByteBuffer in = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
        try {
            Membership now = members(in);
            int flags = in.get();
            if ((flags & ~(HAS_TARGET | HAS_IDENTITY)) != 0) {
                throw new IllegalArgumentException("A membership has the unknown flags " + flags);
            }
            Membership target = (flags & HAS_TARGET) == 0 ? null : members(in);
            ClusterIdentity identity = (flags & HAS_IDENTITY) == 0 ? null : ClusterIdentity.readFrom(in);
            if (in.hasRemaining()) {
                throw new IllegalArgumentException(in.remaining() + " bytes follow a membership");
            }
            return new Decoded(now.towards(target), identity);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("A membership is cut off", e);
        }
    }

    private static Membership members(ByteBuffer in) {
        SortedSet<NodeId> voters = new TreeSet<>();
        SortedSet<NodeId> outgoing = new TreeSet<>();
        SortedMap<NodeId, Member> members = new TreeMap<>();
        for (int count = Byte.toUnsignedInt(in.get()); count > 0; count--) {
            NodeId node = NodeId.of(text(in));
            int flags = in.get();
            if ((flags & VOTER) != 0) {
                voters.add(node);
            }
            if ((flags & OUTGOING) != 0) {
                outgoing.add(node);
            }
            if (members.put(node, new Member(text(in), in.getLong(), (flags & PREFERRED) != 0)) != null) {
                throw new IllegalArgumentException("A membership names " + node + " twice");
            }
        }
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("A membership takes at least one voter");
        }
        return new Membership(voters, outgoing, members, null);
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[Byte.toUnsignedInt(in.get())];
        in.get(bytes);
        return new String(bytes, StandardCharsets.US_ASCII);
    }
}
