/**
 * The log as the runtime sees it: writes in groups, reads from memory or disk, timestamps, and the health of the disk.
 * The storage handles the files. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.log;

import org.jspecify.annotations.NullMarked;
