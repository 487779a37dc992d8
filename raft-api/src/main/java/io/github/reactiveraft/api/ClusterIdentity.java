package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A cluster's {@link ClusterId}, and the cluster that it was restored or recovered from, if any. Immutable. */
public final class ClusterIdentity {

    /** The number of bytes that {@link #writeTo} writes. */
    public static final int BYTES = 1 + 4 * Long.BYTES;

    private static final int RESTORED = 1;
    private static final int HAS_PARENT = 2;

    private final ClusterId id;
    private final boolean isRestored;
    private final @Nullable ClusterId parent;

    private ClusterIdentity(ClusterId id, boolean isRestored, @Nullable ClusterId parent) {
        this.id = Objects.requireNonNull(id, "id");
        this.isRestored = isRestored;
        this.parent = parent;
    }

    /** The identity of a cluster that did not begin with the state of another one. */
    public static ClusterIdentity of(ClusterId id) {
        return new ClusterIdentity(id, false, null);
    }

    /**
     * The identity of a cluster that began with the state of another one, by a restore or a forced recovery.
     *
     * @param parent the id of the original cluster, or null if it had none
     */
    public static ClusterIdentity restored(ClusterId id, @Nullable ClusterId parent) {
        return new ClusterIdentity(id, true, parent);
    }

    /**
     * Reads what {@link #writeTo} has written, and advances the buffer.
     *
     * @throws IllegalArgumentException if the bytes are not a valid identity
     */
    public static ClusterIdentity readFrom(ByteBuffer in) {
        if (in.remaining() < BYTES) {
            throw new IllegalArgumentException("A cluster identity takes " + BYTES + " bytes, not " + in.remaining());
        }
        ByteBuffer own = in.slice(in.position(), BYTES);
        in.position(in.position() + BYTES);
        int flags = own.get();
        if (flags != 0 && flags != RESTORED && flags != (RESTORED | HAS_PARENT)) {
            throw new IllegalArgumentException("A cluster identity has the unknown flags " + flags);
        }
        ClusterId id = ClusterId.of(own.getLong(), own.getLong());
        ClusterId parent = ClusterId.of(own.getLong(), own.getLong());
        return new ClusterIdentity(id, flags != 0, (flags & HAS_PARENT) == 0 ? null : parent);
    }

    /**
     * Writes this identity to a buffer: one byte of flags, the id, and the parent's id or zeros. Ids are big-endian,
     * whatever the order of the buffer.
     */
    public void writeTo(ByteBuffer out) {
        ByteBuffer own = ByteBuffer.allocate(BYTES)
                .put((byte) ((isRestored ? RESTORED : 0) | (parent == null ? 0 : HAS_PARENT)))
                .putLong(id.high())
                .putLong(id.low());
        if (parent != null) {
            own.putLong(parent.high()).putLong(parent.low());
        }
        out.put(own.array());
    }

    /** The unique id of this cluster. */
    public ClusterId id() {
        return id;
    }

    /** Whether the cluster began with the state of another one, by a restore or a forced recovery. */
    public boolean isRestored() {
        return isRestored;
    }

    /** The cluster whose state this one began with; empty if there is none, or if that one had no id. */
    public Optional<ClusterId> parent() {
        return Optional.ofNullable(parent);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterIdentity identity
                && id.equals(identity.id)
                && isRestored == identity.isRestored
                && Objects.equals(parent, identity.parent);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    /** Returns the id as human-readable text, with the cluster's origin if it was restored or recovered. */
    @Override
    public String toString() {
        return isRestored
                ? id + " (restored or recovered" + (parent == null ? "" : " from " + parent) + ")"
                : id.toString();
    }
}
