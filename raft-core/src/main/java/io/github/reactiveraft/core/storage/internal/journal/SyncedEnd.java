package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import org.jspecify.annotations.Nullable;

/**
 * How far a journal proves that the last segment of a log was durable. A log that syncs by itself proves that with its
 * later frames. Invalid bytes before this position are damage, and no torn write.
 *
 * @param last the entry with which the log ended there; {@link EntryId#NONE} if that is not known
 * @param hole the damage to the journal that has cost frames before this position, or null if there is none
 * @param beyond why the log may have gone on after this position and its valid frames, or null if it has not
 */
public record SyncedEnd(
        long position,
        EntryId last,
        @Nullable StorageException hole,
        @Nullable StorageException beyond) {

    public static final SyncedEnd NONE = new SyncedEnd(0, EntryId.NONE, null, null);

    /** Whether this failure is damage to the journal, and not to the log. */
    public boolean isCause(@Nullable StorageException why) {
        return why != null && (why.equals(hole) || why.equals(beyond));
    }

    SyncedEnd withBeyond(@Nullable StorageException why) {
        return new SyncedEnd(position, last, hole, why);
    }
}
