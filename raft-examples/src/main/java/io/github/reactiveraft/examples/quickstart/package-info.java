/** A replicated counter in one file, to copy. */
@NullMarked
package io.github.reactiveraft.examples.quickstart;

import org.jspecify.annotations.NullMarked;
