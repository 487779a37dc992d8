package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;

/**
 * A fair lock for many readers or one writer: a reader waits behind a waiting writer. An owner that writes may also
 * read. An owner that only reads and asks to write gets {@link RaftException.Rejected}, as it would wait for itself.
 *
 * @param readLock shared with other readers
 * @param writeLock exclusive
 */
public record FencedReadWriteLock(FencedLock readLock, FencedLock writeLock) {}
