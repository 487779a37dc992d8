/** The command line of the benchmarks. */
@NullMarked
package io.github.reactiveraft.benchmarks.cli;

import org.jspecify.annotations.NullMarked;
