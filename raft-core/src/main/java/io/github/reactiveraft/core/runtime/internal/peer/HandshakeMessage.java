package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.runtime.internal.log.LogClock;
import io.github.reactiveraft.core.runtime.internal.log.StartPoint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Handshake} on the wire, with what only the runtime needs. See {@code docs/internals/wire-format.md}.
 *
 * @param address where the sender can be reached; empty if it does not know. One that no member can have is not sent
 * @param logTime the log's time as the sender keeps it
 * @param tenure null unless the sender leads and tells it
 */
record HandshakeMessage(
        Handshake handshake, String address, LogClock.Reading logTime, StartPoint.@Nullable Tenure tenure) {

    private static final int HAS_CLUSTER = 1;
    private static final int BOUND = 2;
    private static final int HAS_DATA = 4;
    private static final int COMMITTED = 8;
    private static final int MEMBER = 16;
    private static final int LEADS = 32;
    private static final int HAS_LED = 64;
    private static final int HAS_GROWN = 128;

    /** More than the fields beside the names take. */
    private static final int FIELDS_BYTES = 512;

    private static final int NAME_BYTES = 65;

    Bytes encode() {
        Handshake.Listing receiver = handshake.receiver();
        ClusterIdentity cluster = handshake.cluster();
        int flags = (cluster == null ? 0 : HAS_CLUSTER)
                | (handshake.isBound() ? BOUND : 0)
                | (handshake.hasData() ? HAS_DATA : 0)
                | (receiver.isCommitted() ? COMMITTED : 0)
                | (receiver.isMember() ? MEMBER : 0)
                | (tenure == null ? 0 : LEADS)
                | (handshake.progress() == Handshake.Progress.ALONE ? HAS_LED : 0)
                | (handshake.progress() == Handshake.Progress.GROWN ? HAS_GROWN : 0);
        ByteBuffer out = ByteBuffer.allocate(
                        FIELDS_BYTES + NAME_BYTES * handshake.initialMembers().size())
                .put((byte) flags)
                .put((byte) handshake.supportedLevel())
                .put((byte) handshake.allowedLevel())
                .putLong(receiver.asOf())
                .putLong(receiver.directory())
                .putLong(logTime.millis())
                .putLong(logTime.ageMillis());
        if (cluster != null) {
            cluster.writeTo(out);
        }
        putText(out, Member.isAddress(address) ? address : "");
        out.put((byte) handshake.initialMembers().size());
        handshake.initialMembers().forEach(node -> putText(out, node.value()));
        if (tenure != null) {
            out.putLong(tenure.term()).putLong(tenure.millis());
        }
        return Bytes.copyOf(out.flip());
    }

    private static void putText(ByteBuffer out, String text) {
        out.put((byte) text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Ignores further bytes that only later releases know.
     *
     * @throws IllegalArgumentException if the bytes are no handshake
     */
    static HandshakeMessage decode(Bytes bytes) {
        ByteBuffer in = bytes.buffer();
        try {
            int flags = in.get();
            int supportedLevel = Byte.toUnsignedInt(in.get());
            int allowedLevel = Byte.toUnsignedInt(in.get());
            Handshake.Listing receiver =
                    new Handshake.Listing(in.getLong(), (flags & COMMITTED) != 0, (flags & MEMBER) != 0, in.getLong());
            LogClock.Reading logTime = new LogClock.Reading(in.getLong(), in.getLong());
            ClusterIdentity cluster = (flags & HAS_CLUSTER) == 0 ? null : ClusterIdentity.readFrom(in);
            String address = new Member(text(in), 0).address();
            SortedSet<NodeId> initial = new TreeSet<>();
            for (int count = Byte.toUnsignedInt(in.get()); count > 0; count--) {
                initial.add(NodeId.of(text(in)));
            }
            Handshake handshake = new Handshake(
                    cluster,
                    (flags & BOUND) != 0,
                    (flags & HAS_DATA) != 0,
                    supportedLevel,
                    allowedLevel,
                    initial,
                    receiver,
                    progress(flags));
            StartPoint.Tenure tenure = (flags & LEADS) == 0 ? null : new StartPoint.Tenure(in.getLong(), in.getLong());
            return new HandshakeMessage(handshake, address, logTime, tenure);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("A handshake is cut off", e);
        }
    }

    private static Handshake.Progress progress(int flags) {
        if ((flags & HAS_GROWN) != 0) {
            return Handshake.Progress.GROWN;
        }
        return (flags & HAS_LED) != 0 ? Handshake.Progress.ALONE : Handshake.Progress.UNUSED;
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[Byte.toUnsignedInt(in.get())];
        in.get(bytes);
        return new String(bytes, StandardCharsets.US_ASCII);
    }
}
