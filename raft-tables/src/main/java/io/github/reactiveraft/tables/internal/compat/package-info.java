/** Replays the commands that release 0.3 has logged. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.tables.internal.compat;

import org.jspecify.annotations.NullMarked;
