package io.github.reactiveraft.core.replicated;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link io.github.reactiveraft.api.StateMachine#digest} of the state that a snapshot has captured. In the
 * {@link SessionSnapshotFormat}, it has the shape of a first session that has long expired (ADR 0064):
 *
 * <pre>
 * id i64 = 0   last heard i64 = -2^62 + the number of the check   unanswered i64 = the digest
 * </pre>
 */
public record SnapshotDigest(long value, Check check) {

    /** A digest lies within so many bytes at the start of a snapshot. */
    public static final int HEAD_BYTES = Long.BYTES
            + Integer.BYTES
            + SessionSnapshotFormat.FULL_START_BYTES
            + Integer.BYTES
            + SessionSnapshotFormat.SESSION_BYTES;

    /** No session has this id. */
    private static final long ID = 0;

    /** Longer ago than any timeout, but not so long that the distance to the present overflows. */
    private static final long LONG_AGO = -(1L << 62);

    /** What follows if a restored state has another digest. */
    public enum Check {
        /**
         * A difference is ignored. The node has run without digests since it stored this one, so their calculation may
         * have changed.
         */
        VOID(0),
        /** The node stops. */
        REQUIRED(1),
        /** The node only warns, because the state comes from a backup, which may be all that is left. */
        ADVISORY(2);

        private final int number;

        Check(int number) {
            this.number = number;
        }

        /** The check with this number. An unknown number, which a later release may write, counts as {@link #VOID}. */
        private static Check of(long number) {
            return Stream.of(values())
                    .filter(check -> check.number == number)
                    .findFirst()
                    .orElse(VOID);
        }
    }

    /** Reads the contents of a block, without advancing them; null if it is a session. */
    static @Nullable SnapshotDigest read(ByteBuffer contents) {
        ByteBuffer in = contents.slice().order(ByteOrder.LITTLE_ENDIAN);
        if (in.remaining() != SessionSnapshotFormat.SESSION_BYTES || in.getLong() != ID) {
            return null;
        }
        Check check = Check.of(in.getLong() - LONG_AGO);
        return new SnapshotDigest(in.getLong(), check);
    }

    /**
     * Makes the digest of a snapshot void, in place.
     *
     * @param head at least the first {@link #HEAD_BYTES} of the snapshot, or all of it; it is not advanced
     * @return false if the snapshot has no digest, or a void one
     */
    public static boolean voidIn(ByteBuffer head) {
        ByteBuffer in = head.slice().order(ByteOrder.LITTLE_ENDIAN);
        if (in.remaining() < Long.BYTES + Integer.BYTES || in.getLong() != SessionSnapshotFormat.MAGIC) {
            return false;
        }
        long firstLength = Integer.toUnsignedLong(in.getInt());
        if (firstLength == 0 || firstLength + Integer.BYTES + SessionSnapshotFormat.SESSION_BYTES > in.remaining()) {
            return false;
        }
        int blockAt = in.position() + (int) firstLength;
        SnapshotDigest found = in.getInt(blockAt) == SessionSnapshotFormat.SESSION_BYTES
                ? read(in.slice(blockAt + Integer.BYTES, SessionSnapshotFormat.SESSION_BYTES))
                : null;
        if (found == null || found.check == Check.VOID) {
            return false;
        }
        in.position(blockAt).put(found.with(Check.VOID).block());
        return true;
    }

    SnapshotDigest with(Check other) {
        return new SnapshotDigest(value, other);
    }

    /** The block, with its length. */
    ByteBuffer block() {
        return ByteBuffer.allocate(Integer.BYTES + SessionSnapshotFormat.SESSION_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(SessionSnapshotFormat.SESSION_BYTES)
                .putLong(ID)
                .putLong(LONG_AGO + check.number)
                .putLong(value)
                .flip();
    }
}
