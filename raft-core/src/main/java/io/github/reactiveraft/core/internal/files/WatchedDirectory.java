package io.github.reactiveraft.core.internal.files;

import io.github.reactiveraft.api.spi.StorageException;

/** A storage whose files somebody may delete or replace while it writes to them, which causes no error. */
public interface WatchedDirectory {

    /** False for a simulated disk, on which that cannot happen; from any thread. */
    boolean isWatched();

    /** Throws a {@link StorageException} if the next start would not find the data; on the io thread. */
    void requireFiles();

    /** Where it is; a path of the real file system if it {@link #isWatched}. */
    String directory();
}
