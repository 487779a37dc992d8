package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.ClusterIdentity;
import java.util.Optional;

/**
 * Remembers which cluster the data of a node belongs to. Usable while its {@link LogStorage} is open, with the same
 * rules for threads and failures.
 */
public interface ClusterIdentityStorage {

    /** The identity that was written last; empty if the data belongs to no cluster yet. */
    Optional<ClusterIdentity> read();

    /**
     * Replaces the identity, as a whole or not at all. It survives a power cut once this returns.
     *
     * @throws StorageException {@link StorageException.Reason#FULL} if nothing was changed and the call may be repeated
     */
    void write(ClusterIdentity identity);
}
