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

    /** Returns the storage itself if it implements this interface, and otherwise {@link #NONE}. */
    static DigestStorage of(Object storage) {
        return storage instanceof DigestStorage own ? own : NONE;
    }

    /** False for a wrapper around a storage that keeps none; from any thread. */
    boolean keepsDigests();

    /** The stored digest; empty if a release without digests has opened the storage since. From any thread. */
    Optional<StoredDigest> storedDigest();

    /** Blocks, but does not sync. A disk failure only causes a warning, because a lost digest only skips a check. */
    void storeDigest(StoredDigest digest);

    /** Removes the stored digest, and blocks until no start can find it any more. */
    void voidDigest();
}
