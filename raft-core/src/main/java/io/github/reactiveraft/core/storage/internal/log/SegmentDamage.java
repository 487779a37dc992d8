package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.spi.StorageException;

/**
 * Damage to a segment's header or length.
 *
 * @param offset the first byte concerned
 * @param byteCount the number of bytes concerned
 * @param isHeaderLost whether the header is unreadable; otherwise the length is wrong
 */
public record SegmentDamage(long offset, long byteCount, boolean isHeaderLost, StorageException why) {}
