/** A replicated counter to copy: in one process, and as three. */
@NullMarked
package io.github.reactiveraft.examples.quickstart;

import org.jspecify.annotations.NullMarked;
