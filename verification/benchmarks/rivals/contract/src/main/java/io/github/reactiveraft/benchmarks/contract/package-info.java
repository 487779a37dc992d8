/** The contract tests for implementations of {@link io.github.reactiveraft.benchmarks.system.MeasuredSystem}. */
@NullMarked
package io.github.reactiveraft.benchmarks.contract;

import org.jspecify.annotations.NullMarked;
