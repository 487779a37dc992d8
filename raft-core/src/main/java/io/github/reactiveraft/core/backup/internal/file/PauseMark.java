package io.github.reactiveraft.core.backup.internal.file;

import io.github.reactiveraft.api.internal.ServiceBytes;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Copies the state of a service, and changes its first bytes to those that make it start paused. */
final class PauseMark implements Consumer<ByteBuffer> {

    private final Path backup;
    private final SnapshotWriter writer;
    private final ByteBuffer magic = ByteBuffer.allocate(Integer.BYTES);

    PauseMark(Path backup, SnapshotWriter writer) {
        this.backup = backup;
        this.writer = writer;
    }

    @Override
    public void accept(ByteBuffer chunk) {
        while (magic.hasRemaining() && chunk.hasRemaining()) {
            if (!magic.put(chunk.get()).hasRemaining()) {
                requireService();
                writer.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, ServiceBytes.PAUSED_STATE));
            }
        }
        writer.write(chunk);
    }

    /**
     * Throws unless the snapshot is that of a service. Only a service understands the mark: another state machine would
     * ignore it and run unpaused, or would fail to start.
     */
    void requireService() {
        if (magic.getInt(0) != ServiceBytes.STATE && magic.getInt(0) != ServiceBytes.PAUSED_STATE) {
            throw StorageErrors.identity(
                    backup + " is not the backup of a service, and only a service can start paused");
        }
    }
}
