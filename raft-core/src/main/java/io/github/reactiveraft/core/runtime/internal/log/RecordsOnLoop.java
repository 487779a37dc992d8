package io.github.reactiveraft.core.runtime.internal.log;

/**
 * Marks a storage whose {@code recordLastSync} is called on the loop instead of the io thread. Simulated storages need
 * that, because they charge the time of a sync for each task of the io thread. A real storage only hands the record to
 * another thread, so no write waits for it.
 */
public interface RecordsOnLoop {}
