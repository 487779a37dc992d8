package io.github.reactiveraft.core.storage;

import io.github.reactiveraft.api.model.EntryId;

/**
 * What damage has taken from the log in one directory. The entries may have been acknowledged.
 *
 * @param directory as in {@link StorageInspection#directory}
 * @param lastEntry the last entry before the first gap; a forced recovery from this directory gives up all later ones
 * @param lastKnown the last entry that the log has had. If the damage hides that, its index is {@link Long#MAX_VALUE},
 *     and its term is the latest possible one
 * @param cause the first finding that shows the loss
 */
public record LostEnd(String directory, EntryId lastEntry, EntryId lastKnown, StorageFinding cause) {}
