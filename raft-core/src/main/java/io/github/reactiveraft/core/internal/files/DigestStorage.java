package io.github.reactiveraft.core.internal.files;

import java.util.Optional;

/** A storage that keeps one {@link StoredDigest} beside its log. It must be open (ADR 0087). */
public interface DigestStorage {

    /** Keeps nothing. */
    DigestStorage NONE = new DigestStorage() {
        @Override
        public boolean keepsDigests() {
            return false;
        }

        @Override
        public Optional<StoredDigest> storedDigest() {
            return Optional.empty();
        }

        @Override
        public void storeDigest(StoredDigest digest) {}

        @Override
        public void voidDigest() {}
    };

    /** The storage itself if it has these methods, and otherwise {@link #NONE}. */
    static DigestStorage of(Object storage) {
        return storage instanceof DigestStorage own ? own : NONE;
    }

    /** False for a wrapper around a storage that keeps none; from any thread. */
    boolean keepsDigests();

    /** Empty if a release that does not keep digests has opened the storage since; from any thread. */
    Optional<StoredDigest> storedDigest();

    /** Blocks, but does not sync. If the disk fails, it only warns, because a lost digest only skips a check. */
    void storeDigest(StoredDigest digest);

    /** Blocks until no start can find the digest any more. */
    void voidDigest();
}
