package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.SnapshotMeta;

/**
 * An open snapshot, which stays readable until it is closed, even if newer ones are adopted. {@link SnapshotStorage}
 * describes threads and failures.
 */
public interface SnapshotReader {

    /** The last entry and the time of its state. */
    SnapshotMeta meta();

    /** The length of its image. */
    long byteCount();

    /**
     * A chunk of its image as it is stored, unchecked: the receiver checks it.
     *
     * @param offset 0 to the image's length
     * @param maxBytes the most bytes to return, from 1
     * @return up to {@code maxBytes} bytes, none only at the end
     */
    Bytes image(long offset, int maxBytes);

    /**
     * The next chunk of the state, checked, up to 64 KiB long; chunks differ from those that were written. Empty at the
     * end, once the checksum of the whole snapshot is verified, too.
     *
     * @throws StorageException {@link StorageException.Reason#CORRUPT} if the snapshot is damaged
     */
    Bytes next();

    /** Closes the snapshot. Idempotent; never fails. */
    void close();
}
