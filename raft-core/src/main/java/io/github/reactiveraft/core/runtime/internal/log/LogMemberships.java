package io.github.reactiveraft.core.runtime.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the memberships in the log of a storage that does not know them. */
public final class LogMemberships {

    private static final int PART_BYTES = 1024 * 1024;

    private LogMemberships() {}

    /** What the storage held, with its memberships. Blocks. */
    public static Recovered complete(Recovered recovered, LogStorage storage) {
        return recovered.memberships() != null ? recovered : recovered.withMemberships(read(recovered, storage));
    }

    private static SortedMap<Long, Membership> read(Recovered recovered, LogStorage storage) {
        SnapshotMeta snapshot = recovered.snapshot();
        long next = Math.max(recovered.base().index(), snapshot == null ? 0 : snapshot.index()) + 1;
        SortedMap<Long, Membership> found = new TreeMap<>();
        while (next <= recovered.lastIndex()) {
            EntryBatch part = storage.read(next, PART_BYTES);
            found.putAll(part.memberships());
            next = part.lastIndex() + 1;
        }
        return found;
    }
}
