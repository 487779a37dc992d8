/** The programs behind {@code scripts/reach} and {@code scripts/mutants}. */
@NullMarked
package io.github.reactiveraft.reach;

import org.jspecify.annotations.NullMarked;
