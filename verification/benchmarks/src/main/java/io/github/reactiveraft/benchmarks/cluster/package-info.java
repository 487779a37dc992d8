/** Starts the measured processes, sends them questions, and measures their resources. */
@NullMarked
package io.github.reactiveraft.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
