package io.github.reactiveraft.core.runtime.internal.log;

/**
 * Marks a storage that records its last sync and its digest on the loop instead of the io thread. Simulated storages
 * need that, because they charge the time of a sync for each task of the io thread. A real storage hands the first
 * record to another thread and does not sync the second, so no write waits for a sync of either.
 */
public interface RecordsOnLoop {}
