package io.github.reactiveraft.core.storage.internal.snapshot;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotReceiver;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.nio.ByteBuffer;

/** Stores an image from another member, as long as it matches the announcement. */
public final class StagedSnapshotReceiver implements SnapshotReceiver {

    private final StagedSnapshot file;
    private final long byteCount;
    private final SnapshotDecoder decoder;

    /**
     * @param header the expected header, derived from the announcement
     * @param byteCount the announced length
     */
    public StagedSnapshotReceiver(StagedSnapshot file, ByteBuffer header, long byteCount) {
        this.file = file;
        this.byteCount = byteCount;
        this.decoder = new SnapshotDecoder(
                header, byteCount, (position, what) -> StorageErrors.received(file.meta(), byteCount, position, what));
    }

    StagedSnapshot file() {
        return file;
    }

    /** Whether this receiver can continue with an announced image. */
    boolean isOf(SnapshotMeta meta, long announcedBytes) {
        return file.meta().equals(meta) && byteCount == announcedBytes && (file.isGrowing() || file.isComplete(meta));
    }

    @Override
    public long offset() {
        return file.size();
    }

    @Override
    public void write(Bytes chunk) {
        if (chunk.length() > byteCount - file.size()) {
            throw new IllegalArgumentException(chunk + " at " + file.size() + " do not fit into an image of "
                    + byteCount + ", which was announced");
        }
        if (chunk.length() == 0) {
            return;
        }
        file.requireGrowing();
        check(() -> {
            ByteBuffer bytes = chunk.buffer();
            while (bytes.hasRemaining()) {
                decoder.next(bytes);
            }
        });
        file.append(chunk.buffer());
    }

    @Override
    public void finish() {
        if (file.isComplete()) {
            return;
        }
        file.requireGrowing();
        check(() -> {
            if (!decoder.isComplete()) {
                throw decoder.truncated();
            }
        });
        file.finish();
    }

    private void check(Runnable checks) {
        try {
            checks.run();
        } catch (StorageException e) {
            file.discard();
            throw e;
        }
    }
}
