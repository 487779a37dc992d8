@NullMarked
package io.github.reactiveraft.benchmarks.aeron;

import org.jspecify.annotations.NullMarked;
