/**
 * Starts a new history from an existing state, for a restore and for a forced recovery. Internal: may change in any
 * release.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.history;

import org.jspecify.annotations.NullMarked;
