/** Stores the locks of ShedLock in the cluster. Add {@code shedlock-core} to your dependencies. */
@NullMarked
package io.github.reactiveraft.recipes.shedlock;

import org.jspecify.annotations.NullMarked;
