package io.github.reactiveraft.core.backup.internal.file;

import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.internal.backup.BackupHeader;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A backup file while it is written. It gets its name when it is whole, synced and verified. All methods block. */
public final class PartialBackup implements Closeable {

    static final String SUFFIX = ".partial";

    /** A node's log may be on the same disk, and its syncs must not wait for much else. */
    private static final long FORCE_BYTES = 8L * 1024 * 1024;

    private final Disk disk;
    private final String temporary;
    private final Path target;
    private final DiskFile file;
    private final BackupProgress progress;
    private final ByteBuffer start = ByteBuffer.allocate(BackupHeader.EXPECTED_AT + Long.BYTES);
    private long size;
    private long forcedSize;

    /** @param disk the directory of the target */
    public PartialBackup(Disk disk, String temporary, Path target, BackupProgress progress) throws IOException {
        this.disk = disk;
        this.temporary = temporary;
        this.target = target;
        this.progress = progress;
        this.file = disk.open(temporary, true);
    }

    public void append(ByteBuffer part) throws IOException {
        start.put(part.slice(part.position(), Math.min(start.remaining(), part.remaining())));
        file.write(size, part.duplicate());
        size += part.remaining();
        if (size - forcedSize >= FORCE_BYTES) {
            file.force();
            forcedSize = size;
        }
        progress.advanced(size, Math.max(size + 1, start.getLong(BackupHeader.EXPECTED_AT)));
    }

    public Backup finish() throws IOException {
        file.force();
        Backup backup = new BackupReader(target, new Content()).read(size, chunk -> {}, BackupProgress.NONE);
        file.close();
        String name = String.valueOf(target.getFileName());
        if (disk.list("").contains(name)) {
            throw BackupFiles.exists(target);
        }
        disk.rename(temporary, name);
        disk.forceDirectory("");
        progress.advanced(size, size);
        return backup;
    }

    /** Deletes the file, unless it was finished. */
    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            AtomicFile.deleteIfExists(disk, temporary);
        }
    }

    private final class Content extends InputStream {
        private long position;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count =
                    file.read(position, ByteBuffer.wrap(bytes, offset, length).slice());
            position += count;
            return count == 0 && length > 0 ? -1 : count;
        }
    }
}
