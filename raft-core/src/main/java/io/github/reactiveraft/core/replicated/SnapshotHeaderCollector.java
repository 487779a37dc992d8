package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.ClusterIdentity;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Collects the first bytes of a snapshot's payload, however it is cut into chunks, to read or replace the cluster
 * identity in the first block of the {@link SessionSnapshotFormat}.
 */
public final class SnapshotHeaderCollector {

    private static final int BLOCK_AT = Long.BYTES + Integer.BYTES;
    private static final int VERSION_AT = BLOCK_AT + Long.BYTES;
    private static final int IDENTITY_AT = VERSION_AT + Integer.BYTES;
    private static final int END = BLOCK_AT + SessionSnapshotFormat.FULL_START_BYTES;

    private final ByteBuffer bytes = ByteBuffer.allocate(END).order(ByteOrder.LITTLE_ENDIAN);

    /** Takes as many bytes from the chunk as are still needed, and advances it. */
    public void take(ByteBuffer chunk) {
        while (!isFull() && chunk.hasRemaining()) {
            bytes.put(chunk.get());
        }
    }

    /** Whether no more bytes are needed. A short payload ends before that. */
    public boolean isFull() {
        return !bytes.hasRemaining();
    }

    /**
     * The identity in the first block; null if there is none.
     *
     * @throws IllegalArgumentException if the block is invalid
     */
    public @Nullable ClusterIdentity cluster() {
        return hasSessions() && blockEnd() == END
                ? ClusterIdentity.readFrom(bytes.slice(IDENTITY_AT, ClusterIdentity.BYTES))
                : null;
    }

    /**
     * The bytes that were taken, with this identity in the first block. A payload that begins with the application's
     * state gets such a block.
     *
     * @param leastVersion to which a lower command version is raised
     * @throws IllegalArgumentException if the block is invalid
     */
    public ByteBuffer with(ClusterIdentity identity, int leastVersion) {
        int end = hasSessions() ? blockEnd() : 0;
        ByteBuffer out = ByteBuffer.allocate(2 * END + Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(SessionSnapshotFormat.MAGIC)
                .putInt(SessionSnapshotFormat.FULL_START_BYTES)
                .putLong(end >= VERSION_AT ? bytes.getLong(BLOCK_AT) : 0)
                .putInt(Math.max(leastVersion, end >= IDENTITY_AT ? bytes.getInt(VERSION_AT) : 1));
        identity.writeTo(out);
        if (end <= BLOCK_AT) {
            // There are no blocks, so the length of 0 that ends them comes next.
            out.putInt(0);
        }
        return out.put(bytes.slice(end, bytes.position() - end)).flip();
    }

    private boolean hasSessions() {
        return bytes.position() >= Long.BYTES && bytes.getLong(0) == SessionSnapshotFormat.MAGIC;
    }

    private int blockEnd() {
        long end = BLOCK_AT + Integer.toUnsignedLong(bytes.getInt(Long.BYTES));
        if (end > bytes.position() || (end != BLOCK_AT && end != VERSION_AT && end != IDENTITY_AT && end != END)) {
            throw new IllegalArgumentException("The first block of a snapshot is cut off, or has an unknown length");
        }
        return (int) end;
    }
}
