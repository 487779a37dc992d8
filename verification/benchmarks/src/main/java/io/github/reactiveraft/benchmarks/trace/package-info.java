/** Follows single commands through the client and the members. */
@NullMarked
package io.github.reactiveraft.benchmarks.trace;

import org.jspecify.annotations.NullMarked;
