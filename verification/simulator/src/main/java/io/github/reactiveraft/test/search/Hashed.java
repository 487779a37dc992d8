package io.github.reactiveraft.test.search;

import java.util.Arrays;

/** A part of a cluster's state, with its fingerprint under each renaming. Equal parts share one instance. */
final class Hashed<T> {

    private final T value;
    private final long[] fingerprints = new long[Fingerprint.RENAMINGS];

    Hashed(T value) {
        this(value, value, 0);
    }

    /** @param contents what the fingerprints cover */
    Hashed(T value, Object contents, long finishedWrites) {
        this.value = value;
        Arrays.setAll(fingerprints, renaming -> Fingerprint.of(contents, renaming, finishedWrites));
    }

    T value() {
        return value;
    }

    /** Adds each fingerprint to the sum for its renaming. */
    void addTo(long[] sums) {
        for (int renaming = 0; renaming < sums.length; renaming++) {
            sums[renaming] += fingerprints[renaming];
        }
    }
}
