package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.internal.ServiceBytes;
import io.github.reactiveraft.tables.internal.json.Json;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Takes apart what {@link SnapshotWriter} wrote. It keeps only the bytes of one frame, and needs none of the service's
 * classes. Its methods throw {@link IllegalStateException} if the bytes are malformed.
 */
public final class SnapshotFrames {

    private static final int MAX_FRAME_BYTES = 64 << 20;

    private final Listener listener;

    /** Collects the bytes of the magic number, and later those of each frame's length. */
    private final ByteBuffer number = ByteBuffer.allocate(Integer.BYTES);

    private int magic;
    private boolean hasHeader;
    private boolean hasEnded;
    private @Nullable ByteBuffer frame;
    private @Nullable String table;

    /** Gets the header, and then the rows by the name of their table and by their key. */
    public interface Listener {

        void onHeader(StateHeader header);

        void onRow(String table, byte[] key, byte[] value, long expiresAt);
    }

    public SnapshotFrames(Listener listener) {
        this.listener = listener;
    }

    public void read(ByteBuffer chunk) {
        ByteBuffer in = chunk.duplicate();
        while (in.hasRemaining()) {
            ByteBuffer target = frame == null ? number : frame;
            int count = Math.min(in.remaining(), target.remaining());
            target.put(target.position(), in, in.position(), count).position(target.position() + count);
            in.position(in.position() + count);
            if (target.hasRemaining()) {
                break;
            } else if (frame == null) {
                onNumber(number.clear().getInt(0));
            } else {
                frame = null;
                onFrame(target.flip());
            }
        }
    }

    /** Whether the bytes so far have begun like the state of a service. */
    public boolean isOfService() {
        return magic != 0;
    }

    private void onNumber(int value) {
        if (isOfService()) {
            require(!hasEnded && value > 0 && value <= MAX_FRAME_BYTES);
            frame = ByteBuffer.allocate(value);
        } else if (value == ServiceBytes.STATE || value == ServiceBytes.PAUSED_STATE) {
            magic = value;
        } else {
            throw new IllegalStateException(
                    "The snapshot is not that of a service: it was written by another state machine, or by a newer release of this library");
        }
    }

    private void onFrame(ByteBuffer in) {
        byte kind = in.get();
        require((kind == SnapshotWriter.HEADER) != hasHeader);
        switch (kind) {
            case SnapshotWriter.HEADER -> {
                hasHeader = true;
                StateHeader header = StateHeader.decode(bytes(in, in.remaining()));
                listener.onHeader(magic == ServiceBytes.PAUSED_STATE ? header.paused() : header);
            }
            case SnapshotWriter.TABLE -> table = Json.text(bytes(in, in.remaining()));
            case SnapshotWriter.ROW -> onRow(in);
            case SnapshotWriter.END -> hasEnded = true;
            default -> throw malformed();
        }
    }

    private void onRow(ByteBuffer in) {
        if (table == null || in.remaining() < Long.BYTES + Integer.BYTES) {
            throw malformed();
        }
        long expiresAt = in.getLong();
        byte[] key = bytes(in, in.getInt());
        listener.onRow(table, key, bytes(in, in.remaining()), expiresAt);
    }

    private static byte[] bytes(ByteBuffer in, int length) {
        require(length >= 0 && length <= in.remaining());
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    /** Throws unless the snapshot is complete. Call it after the last chunk. */
    public void finish() {
        require(hasEnded && number.position() == 0);
    }

    private static void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw malformed();
        }
    }

    static IllegalStateException malformed() {
        return new IllegalStateException("The snapshot of the service is malformed or incomplete");
    }
}
