/** The interface that a system implements to be measured. */
@NullMarked
package io.github.reactiveraft.benchmarks.system;

import org.jspecify.annotations.NullMarked;
