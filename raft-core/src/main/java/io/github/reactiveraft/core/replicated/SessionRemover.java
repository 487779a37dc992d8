package io.github.reactiveraft.core.replicated;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;

/**
 * Copies a snapshot without its sessions, however it is cut into chunks. The first block of the
 * {@link SessionSnapshotFormat}, the {@link SnapshotDigest} and the application's state stay.
 */
public final class SessionRemover {

    private enum Stage {
        MAGIC,
        FIRST_LENGTH,
        LENGTH,
        /** A session without replies, or the digest. */
        SHORT_BLOCK,
        STATE
    }

    private final Consumer<ByteBuffer> output;
    private final Consumer<ByteBuffer> state;
    private final boolean isBackup;

    private ByteBuffer field = ByteBuffer.allocate(Long.BYTES);
    private Stage stage = Stage.MAGIC;

    /** What is left of the present block. */
    private long blockBytes;

    private boolean isKept;

    public SessionRemover(Consumer<ByteBuffer> output) {
        this(output, output, false);
    }

    /**
     * Creates a remover that passes the application's state to {@code state}, and all before it to {@code output}.
     *
     * @param isBackup whether the digest becomes {@link SnapshotDigest.Check#ADVISORY}
     */
    public SessionRemover(Consumer<ByteBuffer> output, Consumer<ByteBuffer> state, boolean isBackup) {
        this.output = output;
        this.state = state;
        this.isBackup = isBackup;
    }

    public void accept(ByteBuffer chunk) {

        while (stage != Stage.STATE && chunk.hasRemaining()) {
            if (blockBytes > 0) {
                int length = (int) Math.min(blockBytes, chunk.remaining());
                if (isKept) {
                    output.accept(chunk.slice(chunk.position(), length));
                }
                chunk.position(chunk.position() + length);
                blockBytes -= length;
            } else if (!field.put(chunk.get()).hasRemaining()) {
                advance(field.flip().order(ByteOrder.LITTLE_ENDIAN));
                field = ByteBuffer.allocate(
                        stage == Stage.SHORT_BLOCK ? SessionSnapshotFormat.SESSION_BYTES : Integer.BYTES);
            }
        }
        state.accept(chunk);
    }

    private void advance(ByteBuffer whole) {
        if (stage == Stage.MAGIC) {
            isKept = whole.getLong(0) == SessionSnapshotFormat.MAGIC;
            stage = isKept ? Stage.FIRST_LENGTH : Stage.STATE;
            if (!isKept) {
                state.accept(whole);
            }
        } else if (stage == Stage.SHORT_BLOCK) {
            isKept = false;
            stage = Stage.LENGTH;
            keepIfDigest(whole);
        } else if (stage == Stage.LENGTH && whole.getInt(0) == SessionSnapshotFormat.SESSION_BYTES) {
            isKept = false;
            stage = Stage.SHORT_BLOCK;
        } else {
            blockBytes = Integer.toUnsignedLong(whole.getInt(0));
            isKept = stage == Stage.FIRST_LENGTH || blockBytes == 0;
            stage = blockBytes == 0 ? Stage.STATE : Stage.LENGTH;
        }
        if (isKept) {
            output.accept(whole);
        }
    }

    private void keepIfDigest(ByteBuffer contents) {
        SnapshotDigest digest = SnapshotDigest.read(contents);
        if (digest != null && digest.check() != SnapshotDigest.Check.VOID) {
            output.accept((isBackup ? digest.with(SnapshotDigest.Check.ADVISORY) : digest).block());
        }
    }

    /** Call after the last chunk. False if the snapshot has ended within the sessions. */
    public boolean finish() {

        if (stage == Stage.MAGIC) {
            state.accept(field.flip());
            stage = Stage.STATE;
        }
        return stage == Stage.STATE;
    }
}
