/**
 * Opens a directory in whatever state a power cut or damage has left it. {@code LogScan} reads the log,
 * {@code LogRecovery} decides which entries are valid, and {@code FileLogStorage} is the open log. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.storage.internal.recovery;

import org.jspecify.annotations.NullMarked;
