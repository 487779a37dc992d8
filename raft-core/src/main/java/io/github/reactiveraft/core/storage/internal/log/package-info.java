/**
 * The segments of the write-ahead log. {@code LogAppender} writes frames at the end, {@code LogReader} reads them, and
 * {@code LogIndex} knows their positions. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.storage.internal.log;

import org.jspecify.annotations.NullMarked;
