/** Locks for ShedLock. Needs {@code shedlock-core}. */
@NullMarked
package io.github.reactiveraft.recipes.shedlock;

import org.jspecify.annotations.NullMarked;
