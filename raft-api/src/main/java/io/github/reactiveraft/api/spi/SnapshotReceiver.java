package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.model.Bytes;

/**
 * Stores a snapshot that another member sends, until it can be adopted. {@link SnapshotStorage} describes threads and
 * failures.
 */
public interface SnapshotReceiver {

    /** How many bytes of the image are here: the offset of the next chunk. */
    long offset();

    /**
     * Checks the next chunk and adds it.
     *
     * @throws IllegalArgumentException if the image would become longer than was announced
     * @throws StorageException {@link StorageException.Reason#CORRUPT} if the bytes do not belong to the announced
     *     image; it is then discarded, and the next {@link SnapshotStorage#receive} starts from the beginning
     */
    void write(Bytes chunk);

    /**
     * Makes the complete image durable, so that it can be adopted.
     *
     * @throws StorageException {@link StorageException.Reason#CORRUPT} if it is incomplete or not the announced one; it
     *     is then discarded, too
     */
    void finish();
}
