/** Watches: the changes that a replica keeps, and the cursors of those who read them. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.watch;

import org.jspecify.annotations.NullMarked;
