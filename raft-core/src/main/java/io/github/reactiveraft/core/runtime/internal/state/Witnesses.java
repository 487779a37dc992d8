package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.protocol.Quorum;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The digests of other members, which may confirm a replay that has not given the node's own stored digest. Under load,
 * each is of another entry. The node itself does not count, or one member with a new release would confirm the next.
 *
 * @param digests the digests that have matched, and those of entries that the replay has not reached
 * @param index up to which they were compared
 */
record Witnesses(Quorum quorum, SortedMap<NodeId, StoredDigest> digests, long index) {

    Witnesses {
        digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
    }

    /** Drops the digests that disagree with the replayed state, which must not be beyond {@link #next}. */
    Witnesses compare(StoredDigest replayed) {
        long reached = replayed.entry().index();
        SortedMap<NodeId, StoredDigest> left = new TreeMap<>(digests);
        left.values().removeIf(digest -> digest.entry().index() == reached && !digest.equals(replayed));
        return new Witnesses(quorum, left, reached);
    }

    boolean confirm() {
        return quorum.isReached(member -> {
            StoredDigest digest = digests.get(member);
            return digest != null && digest.entry().index() <= index;
        });
    }

    /** The digest to compare next; empty if no majority is left. */
    Optional<StoredDigest> next() {
        return digests.values().stream()
                .filter(digest -> digest.entry().index() > index)
                .min(Comparator.comparingLong(digest -> digest.entry().index()))
                .filter(digest -> quorum.isReached(member -> digests.get(member) != null));
    }
}
