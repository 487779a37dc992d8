package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.SnapshotMeta;

/**
 * An open snapshot, which stays readable until it is closed, even if newer ones are adopted. {@link SnapshotStorage}
 * describes threads and failures.
 */
public interface SnapshotReader {

    /** The snapshot's last entry, log time and members. */
    SnapshotMeta meta();

    /** The length in bytes of the snapshot's image, which is its stored form. */
    long byteCount();

    /**
     * Reads a chunk of the snapshot as it is stored, to send it to another member. Checksums are not verified here,
     * because the receiver does that.
     *
     * @param offset 0 to the image's length
     * @param maxBytes the most bytes to return, from 1
     * @return up to {@code maxBytes} bytes, none only at the end
     */
    Bytes image(long offset, int maxBytes);

    /**
     * Reads and verifies the next chunk of the state, of up to 64 KiB. The chunks are not cut as they were written.
     * Returns no bytes at the end, once the checksum of the whole snapshot is verified, too.
     *
     * @throws StorageException {@link StorageException.Reason#CORRUPT} if the snapshot is damaged
     */
    Bytes next();

    /** Closes the snapshot. Idempotent; never fails. */
    void close();
}
