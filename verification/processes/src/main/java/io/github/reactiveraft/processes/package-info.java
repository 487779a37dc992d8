/** Starts, stops and measures other processes. */
@NullMarked
package io.github.reactiveraft.processes;

import org.jspecify.annotations.NullMarked;
